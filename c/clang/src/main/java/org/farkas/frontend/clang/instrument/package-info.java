/** Finds decisions, switches and volatile reads, and writes the instrumented text. */
package org.farkas.frontend.clang.instrument;
