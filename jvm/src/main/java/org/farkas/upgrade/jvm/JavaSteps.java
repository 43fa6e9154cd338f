package org.farkas.upgrade.jvm;

import java.util.List;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/** The conversions for Java. */
@NullMarked
public final class JavaSteps {
  private JavaSteps() {}

  /** The steps in their order. */
  public static List<Step> all() {
    return List.of(new SuiteRecords(), new ClassCommands());
  }
}
