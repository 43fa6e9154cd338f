/** Search algorithms over any kind of test, guided by a {@link org.farkas.evolve.Fitness}. */
package org.farkas.evolve;
