/** The program that the Maven plugin starts: a project run without the command line's module. */
@NullMarked
package org.farkas.plugin;

import org.jspecify.annotations.NullMarked;
