/** Finds tests of boundaries in which the result of the comparison reaches an assertion. */
package org.farkas.strategy.boundary;
