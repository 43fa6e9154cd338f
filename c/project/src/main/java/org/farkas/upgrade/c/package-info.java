/** Converts what earlier releases stored for C and C++. */
package org.farkas.upgrade.c;
