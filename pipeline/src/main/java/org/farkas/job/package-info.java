/**
 * The pipeline of one suite in any language. A language implements {@link org.farkas.job.Subject},
 * whose search returns a {@link org.farkas.job.UnitOutcome}. {@link org.farkas.job.UnitJob} plans,
 * tries and reports its suite, and {@link org.farkas.job.UnitFolder} gives a unit a folder of its
 * own.
 */
package org.farkas.job;
