/** The state at the entry of a unit: guessed input shapes, their growth, and the precondition. */
package org.farkas.search.entry;
