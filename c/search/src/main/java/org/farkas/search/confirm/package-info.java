/** Confirms a candidate test by comparing its native run with the machine, and collects faults. */
package org.farkas.search.confirm;
