/**
 * The mutants of a class: where they are, one build with a switch for each, and the values and
 * variations of a test that may kill them.
 */
package org.farkas.jvm.mutants;
