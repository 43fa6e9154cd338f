/** Tests that cover several targets at once, so that the smallest suite has fewer tests. */
package org.farkas.strategy.compaction;
