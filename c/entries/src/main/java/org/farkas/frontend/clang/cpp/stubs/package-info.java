/** Plans and writes the stubs and fakes that stand for the rest of a C++ program. */
package org.farkas.frontend.clang.cpp.stubs;
