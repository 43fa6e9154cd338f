/** Translates LLVM bitcode into Farkas's IR. */
package org.farkas.frontend.clang.bitcode;
