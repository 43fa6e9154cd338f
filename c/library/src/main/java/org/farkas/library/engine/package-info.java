/**
 * Builds one program from a library, and runs the native search in it. Start at {@link
 * org.farkas.library.engine.LibrarySearch}; the search itself is {@code engine.c}.
 */
package org.farkas.library.engine;
