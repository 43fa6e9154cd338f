/**
 * The options of {@code generate}, for every language and every front end.
 *
 * <p>An {@link org.farkas.job.options.Option} is declared once, in {@code Options}. The flag, the
 * key of {@code farkas.yaml}, the help, the check of the language and the fingerprints of stored
 * results all come from that declaration.
 *
 * <p>The command line and each section of {@code farkas.yaml} give {@link
 * org.farkas.job.options.Settings}: values with their places. Layers override each other in the
 * order top level, file, function, command line. A conversion reads typed values from the result;
 * {@code Settings.convert} adds the responsible line to its errors. {@code RunOptions} has the
 * conversions that all languages share.
 *
 * <p>To add an option, declare it, read it in a conversion, and update the reference by running
 * {@code ReferencePagesTest} with {@code -Dfarkas.golden=update}.
 */
package org.farkas.job.options;
