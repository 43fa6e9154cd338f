/**
 * What every language shares: decisions, conditions and switches, assumptions, how a run ends, and
 * why a target is open. Start at {@link org.farkas.model.DecisionModel}.
 *
 * <p>Sentences are for display. Code decides by kinds, which results store beside the sentences:
 * {@link org.farkas.model.AssumptionTemplate}, {@link org.farkas.model.Remedy}, {@link
 * org.farkas.model.RunFault} and {@link org.farkas.model.PreconditionKind}.
 */
package org.farkas.model;
