/**
 * The HTML report. Its Mustache templates, style sheet and script are resources of this package.
 * Start at {@link org.farkas.report.html.HtmlReport}.
 */
package org.farkas.report.html;
