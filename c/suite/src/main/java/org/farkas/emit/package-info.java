/**
 * Test text as pure functions: from inputs and the observed behaviour of a unit to source files
 * that a person can read, compile and keep. This package assembles suites from the parts in its
 * subpackages; {@code frameworks} has what each test framework needs.
 */
package org.farkas.emit;
