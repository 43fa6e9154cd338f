package org.farkas.app.diff.c;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.c.FunctionPairs.Pair;
import org.farkas.app.diff.runs.DifferenceSearch;
import org.farkas.app.diff.runs.DifferenceSearch.Unit;
import org.farkas.app.project.ProjectModules.Open;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.report.DiffReport;
import org.farkas.report.console.Phrases;
import org.farkas.source.CppFunction;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Divides a module's time among the proofs and searches of its functions. */
@NullMarked
final class DiffSchedule {
  private static final int MAX_NEAREST = 3;

  private final ModuleDiff module;
  private final DiffJob job;
  private final FunctionPairs functions;
  private final Open before;
  private final Open after;
  private final List<Pair> pairs;
  private final ModuleProofs proofs;
  private final DiffVerdicts verdicts;
  private final DifferenceSearch.Change change;

  DiffSchedule(
      ModuleDiff module, FunctionPairs functions, ModuleProofs proofs, Open before, Open after) {
    this.module = module;
    this.job = module.project.job;
    this.functions = functions;
    this.proofs = proofs;
    this.before = before;
    this.after = after;
    // A callee has more users than its callers, and so comes first.
    this.pairs =
        functions.pairs.stream()
            .sorted(Comparator.comparingInt(it -> -module.changes.reaching(it.symbols()).size()))
            .toList();
    this.verdicts = new DiffVerdicts(module, pairs);
    this.change = module.change(pairs, before, after);
  }

  /** Reports a verdict for each function, also after a failure. */
  void run(Budget time) {
    try {
      compare(time);
    } finally {
      pairs.stream().map(verdicts::verdict).forEach(job::add);
    }
  }

  private void compare(Budget time) {
    List<Pair> nearest = nearest();
    Predicate<Pair> urgent =
        it -> it.edited() || nearest.contains(it) || job.isNamed(it.place().name());
    List<Pair> first = pairs.stream().filter(urgent).toList();
    long start = job.whole.nowMillis();
    first.forEach(it -> job.showFirst(it.place()));
    // One macro, or a shift of line numbers, can edit many functions.
    for (boolean rewritten : List.of(true, false)) {
      List<Pair> some = first.stream().filter(it -> it.rewritten() == rewritten).toList();
      some.stream().filter(it -> !takesNativeVerdict(it)).forEach(it -> proofs.tryFirst(it, time));
      compareNatively(some, time);
      job.forAll(some, it -> it.place().name(), it -> decide(it, job.millis(true), time));
    }
    Budget rest = time.slice(job.forCallers(start).remainingMillis());
    job.forAll(
        pairs.stream().filter(urgent.negate()).toList(),
        it -> it.place().name(),
        it -> {
          if (!takesNativeVerdict(it)) {
            proofs.tryFirst(it, rest);
            decide(it, job.millis(false), rest);
          }
        });
    for (Pair each : pairs) {
      if (!functions.isPublic(each.after())
          && !each.after().addressTaken()
          && !each.before().addressTaken()
          && proofs.tryThroughCallers(each)) {
        verdicts.examples.remove(each);
        verdicts.put(each, proofs.same(each).orElseThrow());
      }
    }
    verdicts.settle(before, after);
    proofs.write();
  }

  /** Some users of the changes that tests cannot call, such as tables and private methods. */
  private List<Pair> nearest() {
    Set<String> hidden =
        module.own(module.changes.edited()).collect(Collectors.toCollection(HashSet::new));
    pairs.stream().filter(Pair::callable).forEach(it -> it.symbols().forEach(hidden::remove));
    Set<String> users = module.changes.reaching(hidden);
    return pairs.stream()
        .filter(it -> it.callable() && !Collections.disjoint(users, it.symbols()))
        .limit(MAX_NEAREST)
        .toList();
  }

  /** A proof of a loop often takes less time than the builds of the native comparison. */
  private void compareNatively(List<Pair> some, Budget time) {
    LibraryDiff library = module.project.library;
    Language language = Language.of(module.file);
    Predicate<Pair> unproved = it -> job.wants(it.place().name()) && proofs.same(it).isEmpty();
    if (library.isUntried(language)) {
      Budget brief = time.slice(job.millis(true) / 2);
      some.stream().filter(unproved).forEach(it -> proofs.tryOthers(it, brief));
      library.compare(language, some.stream().filter(unproved).toList());
    }
    pairs.forEach(this::takesNativeVerdict);
    some.stream()
        .filter(unproved)
        .filter(it -> it.edited() && !isDifferent(it))
        .forEach(verdicts::throughCallers);
  }

  private boolean takesNativeVerdict(Pair pair) {
    if (proofs.same(pair).isEmpty()) {
      module.project.library.verdict(pair).ifPresent(it -> verdicts.put(pair, it));
    }
    return isDifferent(pair);
  }

  private boolean isDifferent(Pair pair) {
    return verdicts.verdict(pair).verdict() == DiffReport.Verdict.DIFFERENT;
  }

  /** A quick search comes before the slow proofs, and those before the slow search. */
  private void decide(Pair pair, long millis, Budget time) {
    proofs.same(pair).ifPresent(it -> verdicts.put(pair, it));
    if (time.exhausted()
        || isDifferent(pair)
        || proofs.isFinal(pair)
        || !job.wants(pair.place().name())) {
      return;
    }
    verdicts.put(pair, proofs.same(pair).orElse(proofs.open(pair, 0, "its search has failed")));
    String obstacle =
        pair.after()
            .cpp()
            .map(CppFunction::obstacle)
            .filter(it -> !it.isEmpty())
            .orElse("its signature has changed");
    if (pair.callable()) {
      try (DifferenceSearch search =
          new DifferenceSearch(
              new Unit(before, pair.before()), new Unit(after, pair.after()), change, job.whole)) {
        search.replay(
            module.project.committed.of(after.source().name(), pair.after()),
            job.whole.slice(millis / 5));
        search.natively(job.whole.slice(millis / 5));
        if (!search.hasFound()) {
          proofs.tryOthers(pair, time.slice(Math.min(millis, time.remainingMillis() / 5)));
        }
        if (!proofs.isFinal(pair)) {
          search.thoroughly(time.slice(proofs.same(pair).isPresent() ? millis / 5 : millis));
        }
        verdicts.examples.put(pair, search.examples());
        verdicts.put(
            pair,
            proofs
                .same(pair)
                .orElseGet(
                    () ->
                        proofs.open(
                            pair,
                            search.runs(),
                            !search.examples().isEmpty()
                                ? "a test could not confirm a suspected difference"
                                : search.runs() == 0
                                    ? "no input was found that both versions can run"
                                    : "no difference in " + Phrases.count(search.runs(), "run"))));
        return;
      } catch (DiagnosticException e) {
        if (e.diagnostic().category() != Category.UNSUPPORTED) {
          throw e;
        }
        obstacle = job.shown(e).diagnostic().message();
      }
    }
    proofs.tryOthers(pair, time.slice(millis));
    verdicts.put(
        pair,
        proofs.same(pair).orElse(proofs.open(pair, 0, "it was not run, because " + obstacle)));
  }
}
