/**
 * Makes the inputs of one test simpler while a condition holds. Start at {@link
 * org.farkas.search.shrink.VectorShrinker}.
 */
package org.farkas.search.shrink;
