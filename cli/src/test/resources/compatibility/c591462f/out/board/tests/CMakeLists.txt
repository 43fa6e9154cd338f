# The suites in this folder as CTest tests. Written by Farkas.
#   cmake -S . -B build && cmake --build build && ctest --test-dir build
# A project can also take them with add_subdirectory().
cmake_minimum_required(VERSION 3.13)
project(farkas_tests C)
enable_testing()

add_library(farkas_test_clamp.0 OBJECT "test_clamp.c")
target_compile_options(farkas_test_clamp.0 PRIVATE "SHELL:-D__APCS_32__ -D__ARMEL__ -D__ARM_32BIT_STATE -D__ARM_ARCH=7 -D__ARM_ARCH_7M__ -D__ARM_ARCH_EXT_IDIV__ -D__ARM_ARCH_ISA_THUMB=2 -D__ARM_ARCH_PROFILE=77 -D__ARM_EABI__ -D__ARM_FEATURE_CLZ -D__ARM_FEATURE_COPROC=0xf -D__ARM_FEATURE_IDIV -D__ARM_FEATURE_LDREX=0x7 -D__ARM_FEATURE_QBIT -D__ARM_FEATURE_SAT -D__ARM_FEATURE_UNALIGNED -D__ARM_PCS -D__ARM_SIZEOF_MINIMAL_ENUM -D__ARM_SIZEOF_WCHAR_T=4 -D__SOFTFP__ -D__THUMBEL__ -D__THUMB_INTERWORK__ -D__VFP_FP__ -D__arm -D__arm__ -D__thumb2__ -D__thumb__ -m32 -funsigned-char -fshort-enums -Ulinux -Uunix -Ui386 -msse2 -mfpmath=sse -O0 -ffp-contract=off")
add_executable(farkas_test_clamp $<TARGET_OBJECTS:farkas_test_clamp.0>)
target_link_libraries(farkas_test_clamp PRIVATE -m32 -lm)
add_test(NAME test_clamp COMMAND farkas_test_clamp)
