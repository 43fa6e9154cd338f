/**
 * Abstraction refinement with coarsening (ARC): M. Baluda, P. Braione, G. Denaro, M. Pezzè,
 * "Enhancing structural software coverage by incrementally computing branch executability" (2011).
 *
 * <p><b>The program</b> is a graph of places and steps over flat memory: {@link
 * org.farkas.search.graph}.
 *
 * <p><b>The model</b> ({@link org.farkas.strategy.refine.Model}) splits places: a node is a place
 * and literals, predicates over what holds there. Runs of tests on the machine ({@link
 * org.farkas.strategy.refine.Runs}) cover nodes. The frontier is an edge from a covered node to one
 * that is not, on a way to an open label, the closest first. If the edge itself is impossible
 * ({@link org.farkas.search.graph.Questions}), it goes. Else the run that covers its start is asked
 * whether other inputs with the same path take the edge: a new test. Else the start is split by the
 * weakest precondition of the step ({@link org.farkas.search.graph.Preimage}), and the frontier
 * moves back. With memory it is &alpha; and wp under &alpha;, where &alpha; says which addresses
 * are equal and which lie apart on the run: other aliasings stay with the half that keeps the edge.
 * Where the precondition depends on something unknown there is no refinement; the edge is left
 * alone. When a node is decided, the splits that were made for it are undone in all nodes of their
 * places (companions), and nodes that another implies are dropped: coarsening.
 *
 * <p>Where preconditions would go round a loop without end, {@link
 * org.farkas.strategy.refine.InvariantSearch} takes over, on the same graph.
 *
 * <p><b>Proofs.</b> Nodes that no way leads to any more are a claim, not yet a proof: {@link
 * org.farkas.strategy.refine.Unreachable} shows, with queries of its own, that no step from outside
 * of them leads into any of them, relative to what was shown before, and that no run begins there.
 * A label is infeasible only if it is among them, and so is every place where ways were left from
 * which control could come to it.
 */
package org.farkas.strategy.refine;
