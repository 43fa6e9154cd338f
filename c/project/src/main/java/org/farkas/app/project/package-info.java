/** A C project for {@code job.project.ProjectJob}. Start at {@code CProject}. */
package org.farkas.app.project;
