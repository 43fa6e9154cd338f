package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.model.OpenReason;
import org.farkas.testcase.InputPath;
import org.jspecify.annotations.NullMarked;

/**
 * Names the option that may cover a target. It names only options that the run of the result
 * accepts, which depends on the language and on whether it was a project run.
 */
@NullMarked
final class OpenAdvice {
  /** A bound on a size, in the words of its assumption. */
  private static final Pattern CAPACITY = Pattern.compile("(string )?capacity of \\*?(.+?): ");

  /** The hint of {@code InputHints}, which has checked the input's name. */
  private static final Pattern SIZE_HINT =
      Pattern.compile("try (--(?:length|string) \\S+=N'?|`(?:length|string): .* in farkas\\.yaml)");

  private static final String JUSTIFY = "a test of your own, or a justification in farkas.yaml";
  private static final String LARGEST = ", with the largest size that callers pass";

  private final StoredUnit unit;

  private OpenAdvice(StoredUnit unit) {
    this.unit = unit;
  }

  /** For an open target. */
  static String of(StoredUnit unit, JsonNode item) {
    String reason = item.path("reason").asText();
    String kind = item.path("reasonKind").asText();
    return Stream.of(OpenReason.Kind.values())
        .filter(each -> each.label().equals(kind))
        .map(
            each -> unit.isJava() ? forJava(each, reason) : new OpenAdvice(unit).forC(each, reason))
        .findFirst()
        .orElse(JUSTIFY);
  }

  /** For a target that only tests outside the suite reach. */
  static String notInSuite(StoredUnit unit, String reason) {
    if (!unit.isJava() && reason.contains("() is NULL")) {
      return new OpenAdvice(unit).link("if the real function never returns NULL");
    }
    String advice = "a longer --budget to find another test; or fix the fault";
    return unit.isJava()
        ? advice
        : advice
            + ", or exclude its inputs with "
            + new OpenAdvice(unit)
                .ofFunction("--range, --length or --not-null", "'range', 'length' or 'not-null'");
  }

  private static String forJava(OpenReason.Kind kind, String reason) {
    return switch (kind) {
      case BUDGET -> "a longer --budget, or another --seed";
      case NOT_TRIED ->
          reason.contains("--accept") ? "--accept, to search again" : "a longer --budget";
      case UNSUPPORTED -> "a --class-path that has the missing classes; else " + JUSTIFY;
      case BOUND, SOLVER_UNKNOWN, REPLAY_MISMATCH, UNDEFINED_BEHAVIOUR, APPROXIMATION -> JUSTIFY;
    };
  }

  private String forC(OpenReason.Kind kind, String reason) {
    String narrow = ofFunction("--range X=LOW..HIGH", "'range'") + " to narrow the inputs";
    return switch (kind) {
      case BUDGET -> "a longer --budget, such as --budget 2m; or " + narrow;
      case BOUND -> forBound(reason);
      case SOLVER_UNKNOWN -> narrow + ", or a longer --budget";
      case UNSUPPORTED -> link("if a function's source is missing");
      case REPLAY_MISMATCH -> "another --seed; please also report the mismatch with the input";
      case UNDEFINED_BEHAVIOUR ->
          "fixing the findings before it; or --wrap if signed overflow is meant to wrap around";
      case APPROXIMATION -> forApproximation(reason);
      case NOT_TRIED -> "--strategy portfolio, which searches and proves";
    };
  }

  private String forApproximation(String reason) {
    if (reason.contains("the target of the compiler")) {
      return "-- --target=TRIPLE to name the compiler's target; else " + JUSTIFY;
    }
    return reason.matches("(?s).*(unreachable on this machine|numeric address).*")
        ? JUSTIFY
        : link("to link the real function");
  }

  private String forBound(String reason) {
    Optional<String> size = sizeOption(reason);
    if (size.isPresent()) {
      return size.get() + LARGEST;
    }
    if (reason.contains("sharing") || reason.contains("alias")) {
      return ofFunction("--alias P,Q", "'alias'")
          + " for pointers that may point into the same object";
    }
    if (reason.contains("initial state") || reason.contains("more calls")) {
      return allowsCalls()
          ? ofFunction("--calls N", "'calls'")
              + ", so that a test can call the function several times"
          : JUSTIFY;
    }
    if (reason.matches("(?s).*(larger buffer|more characters|capacity of).*")) {
      return "a longer --budget; else " + JUSTIFY;
    }
    return ofFunction("--range X=LOW..HIGH or --length P=N", "'range' or 'length'")
        + " to limit loops and inputs, or a longer --budget";
  }

  private Optional<String> sizeOption(String reason) {
    Matcher hint = SIZE_HINT.matcher(reason);
    if (hint.find()) {
      return Optional.of(hint.group(1));
    }
    Matcher capacity = CAPACITY.matcher(reason);
    if (!capacity.find() || InputPath.parse(capacity.group(2)).isEmpty()) {
      return Optional.empty();
    }
    String key = capacity.group(1) == null ? "length" : "string";
    String option = "--%s %s".formatted(key, CharacterText.shellWord(capacity.group(2) + "=N"));
    return Optional.of(ofFunction(option, "'" + key + "'"));
  }

  private String link(String when) {
    return isCpp()
        ? JUSTIFY
        : "%s %s; else %s".formatted(isProject() ? "--callees real" : "--with FILE", when, JUSTIFY);
  }

  /** In a project run, an option of the command line would apply to every function. */
  private String ofFunction(String options, String keys) {
    return isProject() ? keys + " for the function in farkas.yaml" : options;
  }

  private boolean allowsCalls() {
    return !isCpp() && !unit.function().equals("main") && !unit.get("paths").isObject();
  }

  private boolean isProject() {
    return unit.function().isEmpty();
  }

  private boolean isCpp() {
    return unit.get("language").asText().equals("c++");
  }
}
