/** Inputs from outside the search: they are tried first, shrunk, and searched on from. */
package org.farkas.search.examples;
