/** Reports for CI servers: lcov, Cobertura, SARIF and JUnit XML. See {@code docs/ci.md}. */
package org.farkas.report.ci;
