/**
 * Search-based test generation for C: metaheuristics on branch distances from native runs. It finds
 * tests and proves nothing.
 */
package org.farkas.strategy.evolve;
