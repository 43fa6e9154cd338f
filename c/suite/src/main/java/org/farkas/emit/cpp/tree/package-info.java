/** The statements and expressions of a C++ test, and the one class that prints them. */
@NullMarked
package org.farkas.emit.cpp.tree;

import org.jspecify.annotations.NullMarked;
