/** Tests that repeat calls, for state that only many calls reach. */
package org.farkas.strategy.repeat;
