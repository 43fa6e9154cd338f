/** Confirms a JUnit suite by compiling and running it. */
package org.farkas.jvm.trial;
