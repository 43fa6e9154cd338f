/**
 * Solves a {@link org.farkas.solve.milp.ConditionTree} as an integer linear program with OR-Tools.
 * The program allows only a part of what the terms allow, so it can find inputs but never proves
 * that there are none. Start reading at {@link org.farkas.solve.milp.MilpSolver}.
 */
package org.farkas.solve.milp;
