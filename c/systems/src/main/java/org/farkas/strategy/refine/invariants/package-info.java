/**
 * Finds inductive invariants of loops that exclude labels. The unit's graph is cut at the headers
 * of its loops, and all ways from one cut to the next are one formula ({@link
 * org.farkas.strategy.refine.invariants.TransitionSystem}). Predicates are made from what that code
 * compares and assigns ({@link org.farkas.strategy.refine.invariants.Predicates}); {@link
 * org.farkas.strategy.refine.invariants.Houdini} finds the conjunctions of them that hold in every
 * iteration, {@link org.farkas.strategy.refine.invariants.PropertyDirected} the clauses that one
 * label needs. Neither is believed: {@link org.farkas.strategy.refine.invariants.LoopInvariants}
 * shows each fact that a proof uses once more, and keeps no others.
 */
package org.farkas.strategy.refine.invariants;
