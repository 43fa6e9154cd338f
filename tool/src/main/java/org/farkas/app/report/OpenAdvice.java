package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/** Names the option that may decide an open target. */
@NullMarked
final class OpenAdvice {
  private static final Pattern CAPACITY = Pattern.compile("(string )?capacity of (.+?): ");
  private static final String JUSTIFY = "a test of your own, or a justification in farkas.yaml";

  private OpenAdvice() {}

  static String of(StoredUnit unit, JsonNode item) {
    String reason = item.path("reason").asText();
    String kind = item.path("reasonKind").asText();
    return Stream.of(OpenReason.Kind.values())
        .filter(each -> each.label().equals(kind))
        .map(each -> unit.isJava() ? forJava(each) : forC(each, reason))
        .findFirst()
        .orElse(JUSTIFY);
  }

  private static String forJava(OpenReason.Kind kind) {
    return switch (kind) {
      case BUDGET -> "a longer --budget, or another --seed";
      case NOT_TRIED -> "--accept, to search again";
      case UNSUPPORTED -> "a --class-path that has the missing classes; else " + JUSTIFY;
      case BOUND, SOLVER_UNKNOWN, REPLAY_MISMATCH, UNDEFINED_BEHAVIOUR, APPROXIMATION -> JUSTIFY;
    };
  }

  private static String forC(OpenReason.Kind kind, String reason) {
    return switch (kind) {
      case BUDGET ->
          "a longer --budget, such as --budget 2m; or --range X=LOW..HIGH to narrow the inputs";
      case BOUND -> forBound(reason);
      case SOLVER_UNKNOWN -> "--range X=LOW..HIGH to narrow the inputs, or a longer --budget";
      case UNSUPPORTED -> "--with FILE if a function's source is missing; else " + JUSTIFY;
      case REPLAY_MISMATCH -> "another --seed; please also report the mismatch with the input";
      case UNDEFINED_BEHAVIOUR ->
          "fixing the findings before it; or --wrap if signed overflow is meant to wrap around";
      case APPROXIMATION -> "--with FILE to link the real function; else " + JUSTIFY;
      case NOT_TRIED -> "--strategy portfolio, which searches and proves";
    };
  }

  private static String forBound(String reason) {
    Matcher capacity = CAPACITY.matcher(reason);
    if (capacity.find()) {
      String option = capacity.group(1) == null ? "--length" : "--string";
      String pointer = capacity.group(2).replaceFirst("^\\*", "");
      return "%s %s, with the largest size that callers pass"
          .formatted(option, CharacterText.shellWord(pointer + "=N"));
    }
    if (reason.contains("sharing") || reason.contains("alias")) {
      return "--alias P,Q for pointers that may point into the same object";
    }
    if (reason.contains("initial state") || reason.contains("more calls")) {
      return "--calls N, so that a test can call the function several times";
    }
    return "--range X=LOW..HIGH or --length P=N to limit loops and inputs, or a longer --budget";
  }
}
