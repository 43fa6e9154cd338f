/**
 * {@code farkas report} and {@code farkas explain}: reads an output folder, merges its results, and
 * writes the reports. Start at {@link org.farkas.app.report.ReportJob}.
 *
 * <p>The package serves every language, and asks a {@link org.farkas.app.report.ResultLanguage} for
 * the rest. It decides by the kinds that results store, never by their sentences.
 */
package org.farkas.app.report;
