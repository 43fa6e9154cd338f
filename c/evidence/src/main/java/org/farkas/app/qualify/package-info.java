/**
 * {@code farkas doctor --qualify}: runs programs with known verdicts through Farkas, a compiler and
 * a board. Start at {@link org.farkas.app.qualify.QualifyJob}.
 */
package org.farkas.app.qualify;
