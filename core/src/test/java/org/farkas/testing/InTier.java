package org.farkas.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Names the first tier that runs a test method, a test class, or the subclasses of a fixture. The
 * default is {@link Tier#FAST}. The gate also runs a {@link Rotation rotating} share of the methods
 * and classes that name {@link Tier#ALL}.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(RotationCondition.class)
public @interface InTier {
  /** The first tier that runs the tests. */
  Tier value();

  /** False keeps tests of {@link Tier#ALL} out of the gate, if load can change their outcome. */
  boolean rotates() default true;
}
