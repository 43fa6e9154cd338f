/**
 * Reports for CI servers: lcov, Cobertura, SARIF and JUnit XML. See {@code
 * docs/guides/projects-and-ci.md}.
 */
package org.farkas.report.ci;
