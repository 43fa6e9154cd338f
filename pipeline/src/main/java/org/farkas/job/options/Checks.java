package org.farkas.job.options;

import org.jspecify.annotations.NullMarked;

/**
 * What tests check beside results and state.
 *
 * @param allCalls whether they also count the stub calls of queries and of their set-up
 * @param strictCalls whether they count the calls of callbacks, and check the order of commands
 * @param pinsValues whether they state the constants and initial values that they depend on
 */
@NullMarked
public record Checks(boolean allCalls, boolean strictCalls, boolean pinsValues) {
  public static final Checks BASIC = new Checks(false, false, false);

  /** Reads the options. */
  public static Checks of(Settings settings) {
    String strict = settings.find(Options.STRICT_CHECKS).orElse("on");
    return switch (strict) {
      case "off" -> BASIC;
      case "on" -> new Checks(false, true, true);
      case "all" -> new Checks(true, false, true);
      default ->
          throw Values.bad("there is no --strict-checks '" + strict + "'", "use on, off or all");
    };
  }
}
