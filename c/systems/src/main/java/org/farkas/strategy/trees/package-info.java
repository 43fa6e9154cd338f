/**
 * Test generation by partial execution trees (Lapierre, 1998). All paths to a target that repeat a
 * branch k times form one tree. Its factored condition is solved at once, as an integer linear
 * program or by the SMT solvers. The strategy finds tests and proves nothing. Start reading at
 * {@link org.farkas.strategy.trees.TreeSearch}.
 */
package org.farkas.strategy.trees;
