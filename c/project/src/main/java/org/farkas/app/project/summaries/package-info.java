/**
 * Derives the summaries of stubs from the code of the functions that they replace. Summaries only
 * guide tests, so these analyses recognise common patterns and prove nothing. Start reading at
 * {@code SourceSummaries}.
 */
package org.farkas.app.project.summaries;
