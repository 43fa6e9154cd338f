# The suites in this folder as CTest tests. Written by Farkas.
#   cmake -S . -B build && cmake --build build && ctest --test-dir build
# A project can also take them with add_subdirectory().
cmake_minimum_required(VERSION 3.13)
project(farkas_tests C)
enable_testing()

add_library(farkas_test_tally.0 OBJECT "test_tally.c")
target_compile_options(farkas_test_tally.0 PRIVATE "SHELL:-O0 -ffp-contract=off")
add_executable(farkas_test_tally $<TARGET_OBJECTS:farkas_test_tally.0>)
target_link_libraries(farkas_test_tally PRIVATE -lm)
add_test(NAME test_tally COMMAND farkas_test_tally)

add_library(farkas_test_tally_library.0 OBJECT "test_tally_library.c")
target_compile_options(farkas_test_tally_library.0 PRIVATE "SHELL:-O0 -ffp-contract=off")
add_library(farkas_test_tally_library.1 OBJECT "../../tally.c")
target_compile_options(farkas_test_tally_library.1 PRIVATE "SHELL:-O0 -ffp-contract=off \"-I${CMAKE_CURRENT_SOURCE_DIR}/.\" -include stubs_tally_library.h")
add_executable(farkas_test_tally_library $<TARGET_OBJECTS:farkas_test_tally_library.0> $<TARGET_OBJECTS:farkas_test_tally_library.1>)
target_link_libraries(farkas_test_tally_library PRIVATE -lm)
add_test(NAME test_tally_library COMMAND farkas_test_tally_library)
