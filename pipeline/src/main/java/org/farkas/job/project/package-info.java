/**
 * Every run of {@code generate}, in any language: the order of its sources, their shared time,
 * failures, justifications, requirements and the exit code. Start at {@code ProjectJob}.
 */
package org.farkas.job.project;
