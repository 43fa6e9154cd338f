/** Suites for C++ functions, in GoogleTest or without a framework. */
@NullMarked
package org.farkas.emit.cpp;

import org.jspecify.annotations.NullMarked;
