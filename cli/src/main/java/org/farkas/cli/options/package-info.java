/** Connects options with picocli, reads their values, and writes their help. */
package org.farkas.cli.options;
