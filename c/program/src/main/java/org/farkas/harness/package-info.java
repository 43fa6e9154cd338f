/** Writes the harness of a C++ file: its thunks and scripts. */
package org.farkas.harness;
