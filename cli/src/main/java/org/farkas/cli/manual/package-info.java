/** Renders the commands and options as help, as a man page and as the pages of the reference. */
package org.farkas.cli.manual;
