/**
 * Runs random inputs and the chosen searches of a C unit on the scheduler, and collects their
 * results.
 */
package org.farkas.search.portfolio;
