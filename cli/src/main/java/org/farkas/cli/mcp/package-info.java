/** The server of {@code farkas mcp}. */
package org.farkas.cli.mcp;
