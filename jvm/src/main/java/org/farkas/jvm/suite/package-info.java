/** Turns the tests that a search found into JUnit source. */
package org.farkas.jvm.suite;
