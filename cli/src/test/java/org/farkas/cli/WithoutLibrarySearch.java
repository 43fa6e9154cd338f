package org.farkas.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Adds {@code --library=off} to each {@code generate} and {@code diff} for C or C++ in a {@link
 * CommandLineFixture} test, unless the command has its own {@code --library}. It is for tests of
 * the searches of single functions, because these get only the targets that the library search
 * leaves. Subclasses do not inherit it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface WithoutLibrarySearch {}
