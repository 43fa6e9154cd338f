/** The step of the build that links Java's dynamic call sites ahead of time. */
package org.farkas.cli.prelink;
