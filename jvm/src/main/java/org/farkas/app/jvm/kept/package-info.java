/** Runs, repairs and extends the committed suite of a Java class. */
package org.farkas.app.jvm.kept;
