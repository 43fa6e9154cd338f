/**
 * Coverage-guided fuzzing of typed inputs. {@link org.farkas.strategy.fuzz.FuzzSearch} turns the
 * confirmed tests into images for the native fuzzer, and its finds into candidates.
 */
package org.farkas.strategy.fuzz;
