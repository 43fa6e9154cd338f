/**
 * The stages that every function passes through. Start at {@link
 * org.farkas.app.project.function.Stage}.
 */
package org.farkas.app.project.function;
