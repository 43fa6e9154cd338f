/**
 * Numbers that a unit reads by {@code scanf}, as plain inputs. {@link
 * org.farkas.search.scanned.ScannedUnit} is a variant of the unit in which each conversion loads a
 * variable, so no search has to spell a number. The real program is not changed: each native run
 * gets the values as text. The variant has only well-formed input, so its proofs do not count.
 */
package org.farkas.search.scanned;
