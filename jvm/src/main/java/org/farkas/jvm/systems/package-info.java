/** One class for each published system for Java. It names the source and assembles the search. */
package org.farkas.jvm.systems;
