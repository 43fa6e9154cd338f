package org.farkas.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the first tier that runs a test method, a test class, or every test that uses a fixture.
 * {@link TierFilter} has the rules.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface InTier {
  /** The first tier that runs the tests. */
  Tier value();
}
