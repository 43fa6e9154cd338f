# Builds call ctest by its full path, so they would miss its wrapper; see CtestResults.
if(NOT FARKAS_WRAPS_CTEST)
  set(FARKAS_WRAPS_CTEST ON)
  set(CMAKE_CTEST_COMMAND "${CMAKE_CURRENT_LIST_DIR}/ctest")
  # The target "test" takes only these arguments, which the project may still replace.
  list(APPEND CMAKE_CTEST_ARGUMENTS -T Test)
  if(NOT CMAKE_VERSION VERSION_LESS 3.19)
    cmake_language(DEFER CALL list APPEND CMAKE_CTEST_ARGUMENTS -T Test)
  endif()
endif()
