/** The checker's requests and results, and its queries to a solver. */
package org.farkas.proof.query;
