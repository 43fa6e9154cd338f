package org.farkas.criteria;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.model.Assumption;
import org.farkas.model.Assumption.Kind;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * A test that reaches a target which is proved infeasible.
 *
 * @param test as the subject of a sentence, such as {@code test 4}
 * @param existing whether it is one of the project's own tests
 */
@NullMarked
public record Contradiction(Target target, String certificate, String test, boolean existing) {
  public static final String CODE = "verdict-contradiction";

  private static final int SHOWN = 5;

  /** A test that breaks one of these shows that the proof does not fit the real program. */
  private static final Set<Kind> FOR_ALL_CALLERS =
      EnumSet.of(
          Kind.NO_UNDEFINED_BEHAVIOUR,
          Kind.DATA_MODEL,
          Kind.EFFECTIVE_TYPES,
          Kind.BIT_FIELDS,
          Kind.ENUMERATORS,
          Kind.EVALUATION_ORDER,
          Kind.PADDING,
          Kind.IMPLEMENTATION,
          Kind.WEAK_DEFINITIONS,
          Kind.STUB_EFFECTS,
          Kind.DECLARED_ARRAY,
          Kind.POINTER_VALUES,
          Kind.VOLATILE);

  /**
   * Whether a proof is about every call of its function. Other tests may go beyond a range, a
   * precondition, an initial state or an assumption that the user has accepted.
   */
  public static boolean holdsForAllCalls(List<Assumption> assumptions) {
    return assumptions.stream()
        .allMatch(each -> !each.fixedByUser() && FOR_ALL_CALLERS.contains(each.kind()));
  }

  /**
   * The claims of a certificate that existing tests reach.
   *
   * @param all has the targets of the certificate's criterion
   * @param claims their ids
   */
  public static List<Contradiction> between(
      ExistingCoverage tests, Ledger all, String certificate, Set<String> claims) {
    return all.targets().stream()
        .filter(target -> claims.contains(target.id()))
        .flatMap(
            target ->
                tests.tests().stream()
                    .filter(test -> all.satisfiedBy(test.observations()).contains(target))
                    .limit(1)
                    .map(test -> "the existing test '%s'".formatted(test.name()))
                    .map(test -> new Contradiction(target, certificate, test, true)))
        .toList();
  }

  /** One error for some contradictions. */
  public static DiagnosticException error(List<Contradiction> all) {
    List<String> shown = all.stream().limit(SHOWN).map(Contradiction::toString).toList();
    String more = all.size() > SHOWN ? "; and %d more".formatted(all.size() - SHOWN) : "";
    String advice =
        all.stream().allMatch(Contradiction::existing)
            ? "check whether the test has undefined behaviour, or is built with other macros. If"
                + " not, this is a bug in Farkas; please report it. 'farkas generate --existing'"
                + " removes the proof"
            : "if the code breaks strict aliasing, add -fno-strict-aliasing. If not, this is a bug"
                + " in Farkas; please report it with the source";
    return new DiagnosticException(
        Diagnostic.of(Category.INTERNAL, CODE, String.join("; ", shown) + more, advice));
  }

  @Override
  public String toString() {
    return "%s: `%s` %s is proved infeasible by certificate %s, but %s reaches it"
        .formatted(target.where(), target.text(), target.outcome(), certificate, test);
  }
}
