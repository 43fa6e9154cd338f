/**
 * Finds inputs on which two versions of a C or C++ function differ. Start at {@link
 * org.farkas.app.diff.runs.DifferenceSearch}.
 */
package org.farkas.app.diff.runs;
