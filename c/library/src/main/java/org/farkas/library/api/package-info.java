/**
 * The interface of a library as operations with typed parameters, and what the project's tests and
 * examples show of its use. Start at {@link org.farkas.library.api.LibraryApi}.
 */
package org.farkas.library.api;
