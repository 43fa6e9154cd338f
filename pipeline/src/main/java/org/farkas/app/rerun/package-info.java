/** The command {@code replay}: compares the results of a check with the stored ones. */
package org.farkas.app.rerun;
