/** Suites for C++ functions, in GoogleTest or without a framework. */
package org.farkas.emit.cpp;
