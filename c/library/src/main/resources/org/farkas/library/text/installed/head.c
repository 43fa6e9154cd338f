/*
 * Tests of LIBRARY, written by Farkas. Each row makes calls, and records what they show today.
 * A value with a label is left out if it is zero or empty. You may edit this file.
 * To add a row, write "?" as its result. 'farkas generate . --install' fills that in,
 * and with --accept it rewrites the results that have changed.
 */
