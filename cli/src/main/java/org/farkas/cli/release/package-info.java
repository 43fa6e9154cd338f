/** The programs that the build runs to make the start cache and the man page. */
package org.farkas.cli.release;
