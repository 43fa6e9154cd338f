/**
 * Test generation by constraint programming (CPA-STDG; Sakti, 2014): the unrolled unit is solved as
 * a {@link org.farkas.solve.cp.ConstraintModel}, for each target or for all paths. Targets without
 * a solution are handed to provers. Start reading at {@link
 * org.farkas.strategy.constraints.ConstraintSearch}.
 */
package org.farkas.strategy.constraints;
