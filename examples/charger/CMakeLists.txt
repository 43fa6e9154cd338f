cmake_minimum_required(VERSION 3.13)
project(charger C)

add_library(charger src/charger.c src/command.c)
target_include_directories(charger PUBLIC src)

include(CTest)
if(BUILD_TESTING)
  add_executable(requirements tests/requirements.c)
  target_link_libraries(requirements charger)
  foreach(name charges_when_plugged stops_when_hot tapers_when_full sets_the_limit)
    add_test(NAME ${name} COMMAND requirements ${name})
  endforeach()
endif()
