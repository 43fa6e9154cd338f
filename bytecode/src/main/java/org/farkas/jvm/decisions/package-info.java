/** The decisions of a Java source, their jumps in the bytecode, and probes for their rows. */
package org.farkas.jvm.decisions;
