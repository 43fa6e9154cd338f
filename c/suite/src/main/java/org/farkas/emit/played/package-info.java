/** The text with which a C test plays interrupts, devices and other files. */
package org.farkas.emit.played;
