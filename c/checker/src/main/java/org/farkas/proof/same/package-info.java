/**
 * Checks that a new version of a function does what the old one does, wherever the old one is
 * defined. Start at {@link org.farkas.proof.same.SameCheck}; {@code docs/internals/diff.md} has the
 * argument.
 */
package org.farkas.proof.same;
