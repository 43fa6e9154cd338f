/**
 * A control-flow graph as a constraint program in Choco (Sakti, 2014). The model has small input
 * domains and relaxes what Choco cannot express. So a solution is only a candidate, and a failed
 * search proves nothing. Start reading at {@link org.farkas.solve.cp.ConstraintModel}.
 */
package org.farkas.solve.cp;
