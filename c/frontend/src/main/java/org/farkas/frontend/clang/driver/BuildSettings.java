package org.farkas.frontend.clang.driver;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Names and flags that every build of the user's code must agree on. */
@NullMarked
public final class BuildSettings {
  /** The name of the user's {@code main} in the instrumented text. */
  public static final String RENAMED_MAIN = "farkas_user_main";

  /** Flags that fix what the program means; the same for bitcode, replay and emitted tests. */
  public static final List<String> SEMANTICS_FLAGS = List.of("-O0", "-ffp-contract=off");

  /** Flags for bitcode: they make clang emit a check wherever a declaration forbids NULL. */
  public static final List<String> SANITIZER_FLAGS =
      List.of("-fsanitize=nonnull-attribute", "-fsanitize-trap=nonnull-attribute");

  private BuildSettings() {}
}
