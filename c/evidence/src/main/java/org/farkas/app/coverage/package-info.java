/**
 * Measures coverage on a board with an instrumented build, and compares the paths of tests with
 * those on the host.
 */
package org.farkas.app.coverage;
