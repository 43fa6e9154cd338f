/**
 * Derives the summaries of stubs from declarations, attributes, names and POSIX. Start at {@link
 * org.farkas.exec.stubs.StubAnalysis}.
 */
package org.farkas.exec.stubs;
