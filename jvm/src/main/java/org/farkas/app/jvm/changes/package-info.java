/** The rows of {@code farkas diff} for what has changed outside the code of Java methods. */
package org.farkas.app.jvm.changes;
