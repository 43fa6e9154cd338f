/** Finds the C files of a project and their flags. Start at {@code ProjectSources}. */
package org.farkas.app.project.sources;
