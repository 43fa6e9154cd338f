# The suites in this folder as CTest tests. Written by Farkas.
#   cmake -S . -B build && cmake --build build && ctest --test-dir build
# A project can also take them with add_subdirectory().
cmake_minimum_required(VERSION 3.13)
project(farkas_tests C)
enable_testing()

add_library(farkas_test_button.0 OBJECT "test_button.c")
target_compile_options(farkas_test_button.0 PRIVATE "SHELL:-O0 -ffp-contract=off")
add_executable(farkas_test_button $<TARGET_OBJECTS:farkas_test_button.0>)
target_link_libraries(farkas_test_button PRIVATE -lm)
add_test(NAME test_button COMMAND farkas_test_button)

add_library(farkas_test_edge.0 OBJECT "test_edge.c")
target_compile_options(farkas_test_edge.0 PRIVATE "SHELL:-O0 -ffp-contract=off")
add_executable(farkas_test_edge $<TARGET_OBJECTS:farkas_test_edge.0>)
target_link_libraries(farkas_test_edge PRIVATE -lm)
add_test(NAME test_edge COMMAND farkas_test_edge)

add_library(farkas_test_port.0 OBJECT "test_port.c")
target_compile_options(farkas_test_port.0 PRIVATE "SHELL:-O0 -ffp-contract=off")
add_executable(farkas_test_port $<TARGET_OBJECTS:farkas_test_port.0>)
target_link_libraries(farkas_test_port PRIVATE -lm)
add_test(NAME test_port COMMAND farkas_test_port)

add_library(farkas_test_stack.0 OBJECT "test_stack.c")
target_compile_options(farkas_test_stack.0 PRIVATE "SHELL:-O0 -ffp-contract=off")
add_executable(farkas_test_stack $<TARGET_OBJECTS:farkas_test_stack.0>)
target_link_libraries(farkas_test_stack PRIVATE -lm)
add_test(NAME test_stack COMMAND farkas_test_stack)
