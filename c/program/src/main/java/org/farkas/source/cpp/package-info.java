/** The options, call histories and test doubles of a C++ file. */
package org.farkas.source.cpp;
