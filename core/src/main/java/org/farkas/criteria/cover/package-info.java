/** Minimum set cover, for the smallest suite among the confirmed tests. */
package org.farkas.criteria.cover;
