/** Writes the harness of a C++ file: its thunks, builders and entries. */
package org.farkas.harness;
