/**
 * The results of an output folder, merged by source file. The HTML report, the CI formats and
 * {@code explain} all render it. Start at {@link org.farkas.report.coverage.Coverage}.
 */
package org.farkas.report.coverage;
