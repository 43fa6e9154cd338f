/**
 * Work on single decisions by the terms of their conditions: tests for decisions with many rows,
 * and the recognition of coupled conditions.
 */
package org.farkas.strategy.rows;
