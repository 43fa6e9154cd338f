/** Looks for faults with exact buffers, long strings and huge sizes. */
package org.farkas.strategy.calls;
