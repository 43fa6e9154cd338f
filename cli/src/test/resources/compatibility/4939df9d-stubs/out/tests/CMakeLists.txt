# The suites in this folder as CTest tests. Written by Farkas.
#   cmake -S . -B build && cmake --build build && ctest --test-dir build
# A project can also take them with add_subdirectory().
cmake_minimum_required(VERSION 3.13)
project(farkas_tests C CXX)
enable_testing()

add_library(farkas_test_badge.0 OBJECT "test_badge.cpp")
target_compile_options(farkas_test_badge.0 PRIVATE "SHELL:-std=gnu++17 -O0 -ffp-contract=off")
add_executable(farkas_test_badge $<TARGET_OBJECTS:farkas_test_badge.0>)
target_link_libraries(farkas_test_badge PRIVATE )
add_test(NAME test_badge COMMAND farkas_test_badge)

add_library(farkas_test_door.0 OBJECT "test_door.cpp")
target_compile_options(farkas_test_door.0 PRIVATE "SHELL:-std=gnu++17 -O0 -ffp-contract=off")
add_executable(farkas_test_door $<TARGET_OBJECTS:farkas_test_door.0>)
target_link_libraries(farkas_test_door PRIVATE )
add_test(NAME test_door COMMAND farkas_test_door)
