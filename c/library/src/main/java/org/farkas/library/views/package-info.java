/** Finds out what a caller can see of each type of a library. */
package org.farkas.library.views;
