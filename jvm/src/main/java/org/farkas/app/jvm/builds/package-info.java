/** Asks Maven and Gradle for the classes, the class paths and the test set-up of a project. */
package org.farkas.app.jvm.builds;
