/**
 * The library suites of a C project, which run before its modules. Start at {@link
 * org.farkas.app.project.library.Libraries}.
 */
package org.farkas.app.project.library;
