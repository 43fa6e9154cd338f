/** The interface that a strategy for C implements. */
package org.farkas.search.spi;
