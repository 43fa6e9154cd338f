# The suites in this folder as CTest tests. Written by Farkas.
#   cmake -S . -B build && cmake --build build && ctest --test-dir build
# A project can also take them with add_subdirectory().
cmake_minimum_required(VERSION 3.13)
project(farkas_tests C CXX)
enable_testing()

add_library(farkas_test_safe.0 OBJECT "test_safe.cpp")
target_compile_options(farkas_test_safe.0 PRIVATE "SHELL:-std=gnu++17 -O0 -ffp-contract=off")
add_executable(farkas_test_safe $<TARGET_OBJECTS:farkas_test_safe.0>)
target_link_libraries(farkas_test_safe PRIVATE -lgmock -lgtest_main -lgtest -pthread)
add_test(NAME test_safe COMMAND farkas_test_safe)
