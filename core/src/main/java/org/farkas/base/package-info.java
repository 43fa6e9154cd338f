/**
 * What every layer may use: source positions, diagnostics, budgets, child processes and the debug
 * log.
 *
 * <p>{@link org.farkas.base.ChildProcess} starts every process. {@link org.farkas.base.ToolRun}
 * adds the usual diagnostics for a tool whose output Farkas reads. {@link org.farkas.base.DebugLog}
 * takes the messages of {@code --verbose}; code that swallows an unexpected exception passes it
 * there.
 */
package org.farkas.base;
