/* Helpers for tests that are rows, written by Farkas. A row makes calls, and compares what they show. */
#ifndef FARKAS_ROWS_H
#define FARKAS_ROWS_H
