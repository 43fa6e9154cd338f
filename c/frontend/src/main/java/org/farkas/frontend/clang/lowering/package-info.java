/** Rewrites the bitcode of C++ so that it needs nothing that the bitcode of C does not. */
package org.farkas.frontend.clang.lowering;
