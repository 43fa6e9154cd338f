/** Renders the command line as a man page for the release archive. */
package org.farkas.cli.manual;
