package org.farkas.model;

import java.util.Locale;
import org.farkas.base.Shell;
import org.jspecify.annotations.NullMarked;

/**
 * What may cover an open target. Reports choose their advice by it.
 *
 * @param input the pointer whose size is to be given, the stub, or the invalid input; else empty
 * @param function whose section of {@code farkas.yaml} takes the option; empty for the command line
 */
@NullMarked
public record Remedy(Kind kind, String input, String function) {
  /** Results store these names; {@code docs/formats/result.schema.json} explains them. */
  public enum Kind {
    GENERAL,
    LENGTH,
    STRING,
    LARGER_INPUT,
    ALIAS,
    CALLS,
    TARGET,
    ACCEPT,
    CALLEE,
    STATE,
    /** Only the existing tests were measured. */
    GENERATE,
    NONE
  }

  public static Remedy of(Kind kind) {
    return new Remedy(kind, "", "");
  }

  /** The real function instead of its stub. */
  public static Remedy ofStub(String function) {
    return new Remedy(Kind.CALLEE, function, "");
  }

  /** The name of the option for a length, a string or an alias. */
  public String key() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** That option as the user writes it. */
  public String option() {
    boolean alias = kind == Kind.ALIAS;
    return function.isEmpty()
        ? "--%s %s".formatted(key(), Shell.word(alias ? "P,Q" : input + "=N"))
        : "`%s: %s` for function %s in farkas.yaml"
            .formatted(key(), alias ? "[\"P,Q\"]" : "{\"" + input + "\": N}", function);
  }
}
