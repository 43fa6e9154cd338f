/**
 * The pipeline of {@code generate} for every language: search, plan, deliver, report, write. A
 * language implements {@link org.farkas.job.Subject}; a report format implements {@link
 * org.farkas.job.ResultWriter}. Start at {@link org.farkas.job.UnitJob}.
 */
package org.farkas.job;
