/** The values of a C++ test: its variables, literals and checks. */
package org.farkas.emit.cpp.values;
