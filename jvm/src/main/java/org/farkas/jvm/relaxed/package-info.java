/**
 * Relaxed models of methods (CSB-STDG: Sakti, 2014, chapter 5), one for each solver.
 *
 * <p>{@link org.farkas.jvm.relaxed.RelaxedMethod} holds the integer conditions, for constraint
 * programming in limited domains. It only suggests arguments.
 *
 * <p>{@link org.farkas.jvm.relaxed.OverApproximation} adds references, strings and exception
 * handlers, for a SAT solver. It contains every run, so {@link org.farkas.jvm.relaxed.DeadBranches}
 * can prove branches infeasible with it.
 */
package org.farkas.jvm.relaxed;
