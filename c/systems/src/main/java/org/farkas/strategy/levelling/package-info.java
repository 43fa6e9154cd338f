/**
 * Levelling and the control-dependence search of S. Tiwari, "Automatic Generation of Test Cases for
 * High MCDC Coverage" (IIT Kanpur, 2014). Both find tests only.
 */
package org.farkas.strategy.levelling;
