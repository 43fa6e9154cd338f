package org.farkas.exec.machine;

import org.jspecify.annotations.NullMarked;

/**
 * How a stub's call differs from the function that it replaces.
 *
 * @param subject the function, for readers
 * @param requirement what it would have done: {@code must return an enumerator}
 */
@NullMarked
public record UnfaithfulStub(String subject, String requirement) {}
