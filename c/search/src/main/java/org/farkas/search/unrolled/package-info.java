/** The unit as one formula, for searches that only look for tests. */
package org.farkas.search.unrolled;
