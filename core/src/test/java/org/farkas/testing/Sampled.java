package org.farkas.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a parameterized test whose cases take too long for the gate. {@link Tier#ALL} runs every
 * case. The other tiers run every n-th case, and the seed says which: see {@link Rotation}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ExtendWith(RotationCondition.class)
public @interface Sampled {
  /** The distance between two cases of the sample. */
  int every();
}
