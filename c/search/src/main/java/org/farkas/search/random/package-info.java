/** Boundary, random and text inputs, and the searches that vary them. */
package org.farkas.search.random;
