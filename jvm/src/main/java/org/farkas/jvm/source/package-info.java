/** Writes the pieces of a JUnit class: types, variables, values and assertions. */
package org.farkas.jvm.source;
