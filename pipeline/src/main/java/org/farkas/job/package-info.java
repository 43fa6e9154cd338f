/**
 * The pipeline of one suite in any language. A search returns a {@link org.farkas.job.UnitOutcome},
 * and {@link org.farkas.job.UnitJob} plans, tries and reports its suite.
 */
package org.farkas.job;
