/**
 * Finds the mutants of C and C++ functions, and writes one text in which a switch selects any of
 * them. Start at {@link org.farkas.frontend.clang.mutants.MutantFinder}.
 */
@NullMarked
package org.farkas.frontend.clang.mutants;

import org.jspecify.annotations.NullMarked;
