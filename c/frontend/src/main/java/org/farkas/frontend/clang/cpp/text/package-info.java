/** Writes the definitions of planned entries. */
package org.farkas.frontend.clang.cpp.text;
