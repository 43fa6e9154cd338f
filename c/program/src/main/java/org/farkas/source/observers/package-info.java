/** Writes the code through which the native program of a C++ file shows what tests compare. */
package org.farkas.source.observers;
