/** The options that choose and tune a search strategy. */
package org.farkas.cli.strategy;
