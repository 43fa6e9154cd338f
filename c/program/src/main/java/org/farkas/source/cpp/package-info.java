/** The options and test doubles of a C++ file. */
package org.farkas.source.cpp;
