/** The values of a C++ test: its variables, literals and checks. */
@NullMarked
package org.farkas.emit.cpp.values;

import org.jspecify.annotations.NullMarked;
