/**
 * {@code farkas report} and {@code farkas explain}: reads an output folder, merges its results, and
 * writes the reports. Start at {@link org.farkas.app.report.ReportJob}.
 */
package org.farkas.app.report;
