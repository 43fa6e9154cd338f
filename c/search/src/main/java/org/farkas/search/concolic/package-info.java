/**
 * Symbolic runs along concrete inputs, with the term of every condition: for searches that change a
 * run and solve for the change.
 */
package org.farkas.search.concolic;
