/**
 * Chooses the rows of a library in any language: finds samples and fixtures, varies and shrinks
 * them, and groups them by their bodies. A {@link org.farkas.rows.Subject} runs them.
 */
package org.farkas.rows;
