package org.farkas.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Adds {@code --strengthen=off} to each {@code generate} of a {@link CommandLineFixture} test. It
 * is for tests that expect the smallest suite or the search's simplest values, because
 * strengthening adds tests and changes values.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Unstrengthened {}
