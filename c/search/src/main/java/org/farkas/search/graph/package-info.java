/**
 * A unit as a graph whose edges are formulas, over flat memory.
 *
 * <p>Its {@link org.farkas.search.graph.Place}s are the starts of blocks (phis evaluated) and the
 * points behind calls, each with the stack of calls that led there; labels; and places where ways
 * are left (what is not represented). Its {@link org.farkas.search.graph.Step}s are straight pieces
 * of code: a guard (the branch taken, nothing undefined), values of registers, writes to memory in
 * their order, all as terms over what was before ({@link org.farkas.search.graph.Vocabulary}).
 *
 * <p>Pointers are 64-bit numbers, and inputs may lie anywhere and overlap. So there are no shapes,
 * no sizes and no sharing to be assumed, and what some input does is among what the graph allows,
 * up to its first undefined behaviour. What is not known of a step is a variable of its own.
 */
package org.farkas.search.graph;
