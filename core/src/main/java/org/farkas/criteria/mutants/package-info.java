/** The expected and the actual results of tests on mutants. */
package org.farkas.criteria.mutants;
