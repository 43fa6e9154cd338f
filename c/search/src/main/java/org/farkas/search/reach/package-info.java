/** Decides whether a place where a search stopped can still lead to a target. */
package org.farkas.search.reach;
