/**
 * One class for each published system for C and C++. It names the source and assembles the search.
 */
package org.farkas.systems;
