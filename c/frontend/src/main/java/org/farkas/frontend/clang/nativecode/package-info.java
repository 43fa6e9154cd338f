/** Derives the replay, fuzzer and sanitizer programs from the bitcode of a file. */
package org.farkas.frontend.clang.nativecode;
