/**
 * Turns the tests that a search found into JUnit source, and confirms it by compiling and running
 * it.
 */
package org.farkas.jvm.suite;
