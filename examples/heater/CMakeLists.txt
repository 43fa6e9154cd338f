cmake_minimum_required(VERSION 3.13)
project(heater CXX)

add_library(heater src/heater.cpp)
target_compile_features(heater PUBLIC cxx_std_17)
target_include_directories(heater PUBLIC src)
