/**
 * Metaheuristics for one target, over integers and floating-point numbers. Start at {@link
 * org.farkas.evolve.algorithms.Algorithm}.
 */
package org.farkas.evolve.algorithms;
