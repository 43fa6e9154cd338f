package org.farkas.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a parameterized test whose cases take too long for the gate. {@link Tier#ALL} runs every
 * case. The other tiers run the first case and every n-th case after it, and skip the others.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ExtendWith(SampleCondition.class)
public @interface Sampled {
  /** The distance between two cases of the sample. */
  int every();
}
