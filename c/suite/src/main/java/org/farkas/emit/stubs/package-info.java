/** Definitions of the functions that a suite replaces. */
package org.farkas.emit.stubs;
