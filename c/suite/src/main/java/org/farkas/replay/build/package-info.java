/**
 * Builds the native program from the instrumented source, a harness and the run-time in the
 * resources.
 */
package org.farkas.replay.build;
