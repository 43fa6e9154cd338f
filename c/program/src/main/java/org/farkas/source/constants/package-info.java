/** The macros and enumerators by which a source file names the values of its variables. */
package org.farkas.source.constants;
