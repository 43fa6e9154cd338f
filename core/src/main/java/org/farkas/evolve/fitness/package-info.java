/**
 * The search for one target as a problem over numbers, and its fitness functions (Sakti, 2014,
 * chapters 6 and 7).
 */
package org.farkas.evolve.fitness;
