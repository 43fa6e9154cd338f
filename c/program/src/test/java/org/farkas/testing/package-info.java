/** Support for all tests: tiers, samples of test families, and budgets of counted work. */
package org.farkas.testing;
