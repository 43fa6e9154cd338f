/** Lists the assumptions that an infeasible verdict must name. */
package org.farkas.search.assume;
