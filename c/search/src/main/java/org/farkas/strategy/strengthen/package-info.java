/**
 * Changes the values of a finished suite, and adds tests, so that it kills mutants. Start at {@link
 * org.farkas.strategy.strengthen.SuiteStrengthener}.
 */
@NullMarked
package org.farkas.strategy.strengthen;

import org.jspecify.annotations.NullMarked;
