/** The checker's own values, memory and path states. */
package org.farkas.proof.value;
