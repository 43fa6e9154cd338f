/** The C file that keeps a delivered suite from changing the user's files. */
package org.farkas.emit.confine;
