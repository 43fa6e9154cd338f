/**
 * The code that a module calls in the project's other files: where it is, and which of it is
 * linked. Start reading at {@code ProjectCode}.
 */
package org.farkas.app.project.callees;
