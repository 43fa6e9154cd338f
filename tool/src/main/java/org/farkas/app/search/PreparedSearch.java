package org.farkas.app.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.OpenReason;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.RequiredPrecondition;
import org.farkas.search.StrategyResult;
import org.farkas.source.Preparation;
import org.farkas.source.PreparedEntry;
import org.farkas.source.VolatileReads;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Searches a unit through its prepared entries, the shortest first, and directly. The entries are
 * bounds: they give tests, never proofs. The direct search gives the proofs. It also gives tests,
 * such as those with a NULL handle, unless every test has to call a setup function.
 */
@NullMarked
final class PreparedSearch {
  /** The time of the first entry and of the direct search, relative to that of a longer entry. */
  private static final int MAIN_WEIGHT = 2;

  /** A search needs about so long to get anywhere, so a short budget leaves out the last ones. */
  private static final long MIN_MILLIS = 300;

  private final List<Preparation> entries;
  private final Ledger ledger;
  private final Budget budget;
  private final Searches searches;
  private final Gathered gathered;
  private final boolean setup;
  private final Map<Target, Verdict.Infeasible> proofs = new HashMap<>();
  private final List<Certificate> certificates = new ArrayList<>();

  /** The searches of one unit. */
  interface Searches {
    StrategyResult direct(Ledger own, Budget part, List<InputVector> seeds);

    StrategyResult prepared(Preparation entry, Ledger own, Budget part, List<InputVector> seeds);

    /** Tries random calls, starting from these tests. */
    List<Candidate> random(Preparation entry, Ledger own, Budget part, List<InputVector> known);

    /** Whether a place is in code that the unit runs in the tested file. */
    boolean inUnit(SourceSpan where);
  }

  PreparedSearch(List<Preparation> entries, Ledger ledger, Budget budget, Searches searches) {
    this.entries = entries;
    this.ledger = ledger;
    this.budget = budget;
    this.searches = searches;
    this.gathered = new Gathered(ledger);
    this.setup = !entries.getFirst().entry().setup().isEmpty();
  }

  /** Whether a test runs this entry. */
  static boolean runs(InputVector inputs, Preparation entry) {
    return VolatileReads.runBy(inputs.layout().function()).equals(entry.entry().name());
  }

  /** Searches; the ledger then has the verdicts. */
  StrategyResult run(List<InputVector> seeds) {
    int longer = entries.size() - 1;
    boolean complete =
        prepared(entries.getFirst(), share(MAIN_WEIGHT, MAIN_WEIGHT + longer), seeds);
    boolean directComplete =
        direct(
            share(MAIN_WEIGHT, longer),
            seeds.stream()
                .filter(each -> !setup && !PreparedEntry.isEntry(each.layout().function()))
                .toList(),
            "");
    for (int i = 1; i <= longer; i++) {
      complete &= prepared(entries.get(i), share(1, longer - i), seeds);
    }
    if (!directComplete && !budget.exhausted()) {
      directComplete = direct(budget, List.of(), "-again");
    }
    settleProofs();
    return gathered.result(ledger.undecided().isEmpty() || (complete && directComplete));
  }

  private Budget share(int weight, int laterWeight) {
    long left = budget.remainingMillis();
    return budget.slice(
        Math.max(Math.clamp(left / 2, 1, MIN_MILLIS), left * weight / (weight + laterWeight)));
  }

  /** An account of the targets without a proof, credited with the clean tests so far. */
  private Ledger account() {
    Ledger own =
        ledger.only(ledger.targets().stream().filter(each -> !proofs.containsKey(each)).toList());
    gathered.cleanTests().forEach(each -> own.credit(-1 - each.number(), each.usable()));
    return own;
  }

  /** Returns whether nothing is left to try with this entry. */
  private boolean prepared(Preparation entry, Budget part, List<InputVector> allSeeds) {
    List<InputVector> seeds = allSeeds.stream().filter(each -> runs(each, entry)).toList();
    if (seeds.isEmpty() && !budget.exhausted()) {
      List<InputVector> known = gathered.cleanTests().stream().map(Candidate::inputs).toList();
      searches
          .random(entry, account(), part.slice(part.remainingMillis() / 2), known)
          .forEach(gathered::add);
    }
    Ledger own = account();
    if (seeds.isEmpty() && own.undecided().isEmpty()) {
      return true;
    }
    if (seeds.isEmpty() && budget.exhausted()) {
      OpenReason reason =
          new OpenReason.OutOfBudget("time ran out before it was tried " + after(entry));
      own.undecided().forEach(target -> ledger.markOpen(target, reason, SourceSpan.UNKNOWN));
      return false;
    }
    StrategyResult found = searches.prepared(entry, own, part, seeds);
    gathered.add(withoutFaultsOfPreparation(found));
    for (Target target : own.targets()) {
      if (own.verdict(target) instanceof Verdict.Open open) {
        String text = (open.text() + " (" + after(entry) + ")").strip();
        ledger.markOpen(target, open.reason().withText(text), open.where());
      } else if (!ledger.covered(target)) {
        String text = "not reached %s; other calls may reach it".formatted(after(entry));
        ledger.markOpen(target, new OpenReason.OtherBound(text), SourceSpan.UNKNOWN);
      }
    }
    return found.complete();
  }

  /** A fault outside the unit shows a misuse of the API, which is no finding and no valid test. */
  private StrategyResult withoutFaultsOfPreparation(StrategyResult found) {
    List<Finding> findings =
        found.findings().stream().filter(each -> searches.inUnit(each.where())).toList();
    List<RequiredPrecondition> preconditions =
        found.requiredPreconditions().stream()
            .filter(each -> searches.inUnit(each.where()))
            .filter(each -> !each.subject().contains(Preparation.SEPARATOR))
            .toList();
    List<String> places =
        Stream.concat(
                findings.stream().map(Finding::where),
                preconditions.stream().map(RequiredPrecondition::where))
            .map(SourceSpan::toString)
            .toList();
    return new StrategyResult(
        found.candidates().stream()
            .filter(
                each ->
                    each.fault().map(text -> places.stream().anyMatch(text::contains)).orElse(true))
            .toList(),
        findings,
        preconditions,
        found.mismatches(),
        List.of(),
        Optional.empty(),
        found.complete(),
        found.effort());
  }

  /**
   * Returns whether nothing is left to try without preparation.
   *
   * @param suffix keeps the ids of its certificates apart from earlier ones
   */
  private boolean direct(Budget part, List<InputVector> seeds, String suffix) {
    Ledger own = account();
    if (seeds.isEmpty() && own.undecided().isEmpty()) {
      return true;
    }
    StrategyResult found = searches.direct(own, part, seeds);
    gathered.add(
        new StrategyResult(
            setup ? List.of() : found.candidates(),
            setup ? List.of() : found.findings(),
            setup ? List.of() : found.requiredPreconditions(),
            found.mismatches(),
            List.of(),
            Optional.empty(),
            found.complete(),
            found.effort()));
    found.certificates().forEach(each -> certificates.add(each.withId(each.id() + suffix)));
    for (Target target : own.targets()) {
      if (own.verdict(target) instanceof Verdict.Infeasible proof) {
        proofs.put(
            target, new Verdict.Infeasible(proof.certificate() + suffix, proof.assumptions()));
      }
    }
    return found.complete();
  }

  /** A preparation can leave a state that the user's options exclude. Then its test counts. */
  private void settleProofs() {
    Set<String> covered =
        ledger.targets().stream()
            .filter(ledger::covered)
            .map(Target::id)
            .collect(Collectors.toSet());
    proofs.forEach(
        (target, proof) -> {
          if (!ledger.covered(target)) {
            ledger.markInfeasible(target, proof.certificate(), proof.assumptions());
          }
        });
    certificates.stream()
        .map(each -> each.without(covered))
        .filter(each -> !each.claims().isEmpty())
        .forEach(gathered::add);
  }

  private static String after(Preparation preparation) {
    PreparedEntry entry = preparation.entry();
    List<String> parts = new ArrayList<>();
    if (!entry.setup().isEmpty()) {
      parts.add(entry.setup() + "()");
    }
    if (!preparation.handles().isEmpty()) {
      parts.add(
          preparation.handles().size() == 1
              ? "a constructor of its handle"
              : "constructors of its handles");
    }
    if (entry.steps() > 0) {
      parts.add(
          entry.steps() == 1 ? "one more step" : "up to %d more steps".formatted(entry.steps()));
    }
    return "after " + String.join(" and ", parts);
  }
}
