/**
 * Compiles the objectives of data-flow criteria, boundary values and postconditions to marks in the
 * instrumented text. Start at {@link org.farkas.frontend.clang.probes.Probes}.
 */
package org.farkas.frontend.clang.probes;
