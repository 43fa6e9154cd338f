/** Reads the literals and calls of a project's own tests from their class files. */
package org.farkas.jvm.seeds;
