/** Checks a listed invariant from loop header to loop header. */
package org.farkas.proof.invariant;
