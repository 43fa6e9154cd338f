cmake_minimum_required(VERSION 3.16)
project(kiln C)

add_library(kiln kiln.c)
target_include_directories(kiln PUBLIC .)
