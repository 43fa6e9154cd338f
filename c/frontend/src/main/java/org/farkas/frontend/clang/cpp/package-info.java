/** C++: finds the functions of a file, and writes entries with C linkage that call them. */
package org.farkas.frontend.clang.cpp;
