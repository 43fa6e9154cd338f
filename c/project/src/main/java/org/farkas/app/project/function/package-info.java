/**
 * The stages that every function passes through, and the run of functions that the user names.
 * Start at {@link org.farkas.app.project.function.Stage}.
 */
package org.farkas.app.project.function;
