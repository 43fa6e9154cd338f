/** Checks listed ranges of integer registers. */
package org.farkas.proof.ranges;
