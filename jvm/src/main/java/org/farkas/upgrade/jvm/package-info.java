/** Converts what earlier releases stored for Java. */
package org.farkas.upgrade.jvm;
