/** Measures the tests that a Maven or Gradle project has already. */
package org.farkas.app.jvm.existing;
