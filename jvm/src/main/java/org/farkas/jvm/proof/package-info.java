/**
 * The checker of Java certificates. It translates bytecode into a formula of its own, and uses
 * nothing of {@code jvm.relaxed}, so prover and checker cannot share a mistake in the translation.
 * Start at {@link org.farkas.jvm.proof.MethodFormula}.
 */
package org.farkas.jvm.proof;
