/** The conditions under which a label is satisfied. */
package org.farkas.proof.labels;
