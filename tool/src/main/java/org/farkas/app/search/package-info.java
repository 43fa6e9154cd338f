/**
 * Chooses the strategy for a C unit, and combines searches over call sequences and volatile reads.
 */
package org.farkas.app.search;
