/**
 * Searches for tests of a Java class, with JTExpert and DynaMOSA, and explains what stays
 * uncovered.
 */
package org.farkas.jvm.search;
