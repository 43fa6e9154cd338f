/**
 * The front end for class files: branches as JaCoCo counts them, static analyses and
 * instrumentation.
 */
package org.farkas.jvm.classes;
