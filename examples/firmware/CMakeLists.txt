cmake_minimum_required(VERSION 3.13)
project(firmware C)

add_library(firmware src/uart.c)
