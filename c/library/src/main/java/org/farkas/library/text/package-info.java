/** The C text of library tests, of their surroundings, and of the thunks that the search calls. */
package org.farkas.library.text;
