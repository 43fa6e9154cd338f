/** The list of criteria, and those about data flow, edges, exceptions and mutants. */
package org.farkas.criteria.catalog;
