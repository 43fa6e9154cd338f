/**
 * Reads {@code farkas.yaml}, and checks options about inputs against the source.
 *
 * <p>{@code RunConfiguration} finds the file and puts the command line on top of it. It and the
 * readers ({@code Configuration*}, {@code Yaml*}, {@code Justifications}) serve every language, so
 * they must not use the packages of C. The keys are declared in {@code job.options}.
 */
package org.farkas.app.config;
