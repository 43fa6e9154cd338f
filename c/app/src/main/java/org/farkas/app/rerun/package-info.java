/** The command {@code replay}: runs a stored suite again and compares the results. */
package org.farkas.app.rerun;
