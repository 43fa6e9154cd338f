package org.farkas.search.portfolio;

import java.util.Optional;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.testcase.InputLayout;

/**
 * Says of targets that a bound keeps open what that means, and what the user can do. Searches name
 * the bound in the words of certificates, and with the number of the round that came to an end
 * last: a smaller one than was tried, if a later round was cut, or if a round takes few on purpose.
 * Options that name inputs are added later, by {@code app.config.InputHints}.
 */
final class OpenTexts {

  private OpenTexts() {}

  /**
   * Rewrites the texts of all targets that are open for a bound.
   *
   * @param cut whether time ran out before the searches had nothing left to try
   */
  static void clarify(Ledger ledger, boolean cut) {
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open
          && open.kind() == OpenReason.Kind.BOUND) {
        ledger.markOpen(target, open.reason().withText(text(open.reason(), cut)), open.where());
      }
    }
  }

  /** The text for a reader; as it is if it is no bound's that is known here. */
  static String text(OpenReason reason, boolean cut) {
    String time = cut ? ": try a larger --budget" : "";
    return switch (reason) {
      case OpenReason.LoopBound _ -> "may need more loop iterations" + time;
      case OpenReason.RecursionBound _ -> "may need deeper recursion" + time;
      case OpenReason.EndlessRun _ ->
          "a path to it does not terminate: the run repeats an earlier state";
      case OpenReason.InputBound bound ->
          sentence(bound.assumption()).map(text -> text + time).orElse(bound.text());
      default -> reason.text();
    };
  }

  private static Optional<String> sentence(Assumption guess) {
    if (guess.fixedByUser()) {
      return Optional.empty();
    }
    return switch (guess.kind()) {
      case CAPACITY -> Optional.of("may need a larger buffer for '%s'".formatted(pointer(guess)));
      case STRING_CAPACITY -> {
        boolean opened = guess.subject().equals(InputLayout.OPENED);
        String subject = opened ? guess.subject() : "'" + pointer(guess) + "'";
        yield Optional.of("may need more characters in " + subject);
      }
      case POINTER_DEPTH ->
          Optional.of(
              "may need the data that '%s' points to, which is nested deeper than was explored"
                  .formatted(guess.subject()));
      case OBJECT_START ->
          Optional.of("may need '%s' to point further into an array".formatted(pointer(guess)));
      case NO_SHARING ->
          guess.equals(Assumption.NO_SHARING)
              ? Optional.of("may need aliased inputs")
              : Optional.empty();
      case UNION_MEMBER,
          SHARING,
          RANGE,
          NOT_NULL,
          INITIAL_STATE,
          VARIABLE_ARGUMENTS,
          CALLS,
          EFFECTIVE_TYPES,
          BIT_FIELDS,
          ENUMERATORS,
          EVALUATION_ORDER,
          PADDING,
          WEAK_DEFINITIONS,
          STUB_EFFECTS,
          DECLARED_ARRAY,
          POINTER_VALUES,
          VOLATILE,
          ENVIRONMENT,
          OBJECTS,
          PRECONDITION,
          IMPLEMENTATION,
          LOCALE,
          DATA_MODEL,
          NO_UNDEFINED_BEHAVIOUR,
          APPROXIMATION,
          ADDRESS ->
          Optional.empty();
    };
  }

  /** The pointer behind which the object lies, as options call it. */
  private static String pointer(Assumption guess) {
    String subject = guess.subject();
    return subject.startsWith("*") ? subject.substring(1) : subject;
  }
}
