/**
 * What every language shares: decisions, conditions and switches, assumptions, how a run ends, and
 * why a target is open. Start at {@link org.farkas.model.DecisionModel}.
 */
package org.farkas.model;
