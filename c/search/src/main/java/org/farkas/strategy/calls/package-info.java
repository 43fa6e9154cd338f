/** Searches that call a function as its users would: after other calls, and with exact buffers. */
package org.farkas.strategy.calls;
