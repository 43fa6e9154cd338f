# The suites in this folder as CTest tests. Written by Farkas.
#   cmake -S . -B build && cmake --build build && ctest --test-dir build
# A project can also take them with add_subdirectory().
cmake_minimum_required(VERSION 3.13)
project(farkas_tests C)
enable_testing()

add_library(farkas_test_tax.0 OBJECT "test_tax.c")
target_compile_options(farkas_test_tax.0 PRIVATE "SHELL:-O0 -ffp-contract=off")
add_executable(farkas_test_tax $<TARGET_OBJECTS:farkas_test_tax.0>)
target_link_libraries(farkas_test_tax PRIVATE -lm)
add_test(NAME test_tax COMMAND farkas_test_tax)

# Each suite moves to a new temporary folder, and can write only there.
target_sources(farkas_test_tax PRIVATE farkas_confine.c)
