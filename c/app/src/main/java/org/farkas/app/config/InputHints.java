package org.farkas.app.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.GenerateOptions;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/**
 * Adds to the reason of an open target the option that lifts a bound on its inputs. It names only
 * what {@link ShapeCheck} accepts: many bounded objects, such as those of stubs, have no option.
 *
 * <p>In a project run the hint is an entry of {@code farkas.yaml}, because an option of the command
 * line would apply to every file, and fail in those that lack the input.
 */
@NullMarked
public record InputHints(SourceModel source, String function, GenerateOptions options) {

  /** Larger than any array, so that one with a declared size gets no hint. */
  private static final long ANY_SIZE = Integer.MAX_VALUE;

  /** Rewrites the reasons in the ledger of the function, after its search. */
  public void addTo(Ledger ledger) {
    for (Target target : ledger.undecided()) {
      if (ledger.verdict(target) instanceof Verdict.Open open
          && open.reason() instanceof OpenReason.Reworded reason
          && reason.cause() instanceof OpenReason.InputBound bound
          && !bound.assumption().fixedByUser()) {
        hint(bound.assumption())
            .map(remedy -> reason.withRemedy(remedy).withOption(remedy.option()))
            .ifPresent(advised -> ledger.markOpen(target, advised, open.where()));
      }
    }
  }

  private Optional<Remedy> hint(Assumption guess) {
    if (guess.equals(Assumption.NO_SHARING)) {
      return Optional.of(remedy(Remedy.Kind.ALIAS, ""));
    }
    boolean text = guess.kind() == Assumption.Kind.STRING_CAPACITY;
    String path = guess.pointer();
    ShapeOptions given = options.shapes();
    if ((!text && guess.kind() != Assumption.Kind.CAPACITY)
        || InputLayout.stubPath(path).isPresent()
        || given.lengthAt(path).isPresent()
        || given.stringAt(path).isPresent()) {
      return Optional.empty();
    }
    Map<String, Long> size = Map.of(path, ANY_SIZE);
    boolean stream = guess.size().filter(Assumption.Size::stream).isPresent();
    if (text && !stream && !given.bufferAt(path) && accepts(Map.of(), size)) {
      return Optional.of(remedy(Remedy.Kind.STRING, path));
    }
    return accepts(size, Map.of())
        ? Optional.of(remedy(Remedy.Kind.LENGTH, path))
        : Optional.empty();
  }

  private boolean accepts(Map<String, Long> lengths, Map<String, Long> strings) {
    ShapeOptions hinted = new ShapeOptions(Map.of(), lengths, strings, Set.of(), Set.of(), true);
    try {
      ShapeCheck.check(source, List.of(function), hinted, options.shapes());
      return true;
    } catch (DiagnosticException _) {
      return false;
    }
  }

  /** The entry of {@code farkas.yaml} is also valid if only that file names the function. */
  private Remedy remedy(Remedy.Kind kind, String input) {
    return new Remedy(kind, input, options.functions().isEmpty() && !options.all() ? function : "");
  }
}
