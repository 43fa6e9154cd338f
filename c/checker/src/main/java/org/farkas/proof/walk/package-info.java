/** Checks claims by following all paths of a unit as one formula. */
package org.farkas.proof.walk;
