/** Unique-cause pairs: the fewest rows that show them, and coupling that prevents them. */
package org.farkas.criteria.pairs;
