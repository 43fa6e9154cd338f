package org.farkas.search.portfolio;

import java.util.Optional;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.StubNames;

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
        ledger.markOpen(target, clarified(open.reason(), cut), open.where());
      }
    }
  }

  /** The reason for a reader; as it is if it is no bound's that is known here. */
  static OpenReason clarified(OpenReason reason, boolean cut) {
    Optional<String> stub =
        reason instanceof OpenReason.InputBound(Assumption guess) && sentence(reason).isPresent()
            ? InputLayout.stubOf(guess.subject())
            : Optional.empty();
    if (stub.isPresent()) {
      String sentence = "may need a larger or deeper object than %s provides";
      return OpenReason.Reworded.of(reason, sentence.formatted(StubNames.describe(stub.get())))
          .withRemedy(Remedy.ofStub(StubNames.nameForUser(stub.get())));
    }
    boolean needsTime = cut && !(reason instanceof OpenReason.EndlessRun);
    return sentence(reason)
        .<OpenReason>map(sentence -> OpenReason.Reworded.of(reason, sentence))
        .map(each -> needsTime ? each.withOption("a larger --budget") : each)
        .orElse(reason);
  }

  private static Optional<String> sentence(OpenReason reason) {
    return switch (reason) {
      case OpenReason.LoopBound _ -> Optional.of("may need more loop iterations");
      case OpenReason.RecursionBound _ -> Optional.of("may need deeper recursion");
      case OpenReason.EndlessRun _ ->
          Optional.of("a path to it does not terminate: " + reason.text());
      case OpenReason.InputBound(Assumption guess) when !guess.fixedByUser() -> sentence(guess);
      default -> Optional.empty();
    };
  }

  private static Optional<String> sentence(Assumption guess) {

    return switch (guess.kind()) {
      case CAPACITY -> Optional.of("may need a larger buffer for '%s'".formatted(guess.pointer()));
      case STRING_CAPACITY -> {
        boolean opened = guess.subject().equals(InputLayout.OPENED);
        String subject = opened ? guess.subject() : "'" + guess.pointer() + "'";
        yield Optional.of("may need more characters in " + subject);
      }
      case POINTER_DEPTH ->
          Optional.of(
              "may need the data that '%s' points to, which is nested deeper than was explored"
                  .formatted(guess.subject()));
      case OBJECT_START ->
          Optional.of("may need '%s' to point further into an array".formatted(guess.pointer()));
      case NO_SHARING ->
          Optional.of("may need aliased inputs").filter(_ -> guess.equals(Assumption.NO_SHARING));
      default -> Optional.empty();
    };
  }
}
