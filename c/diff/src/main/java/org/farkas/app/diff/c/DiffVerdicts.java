package org.farkas.app.diff.c;

import static org.farkas.report.DiffReport.LATE;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.diff.c.FunctionPairs.Pair;
import org.farkas.app.diff.runs.Example;
import org.farkas.app.project.ProjectModules.Open;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Difference;
import org.farkas.report.DiffReport.Kind;
import org.farkas.report.DiffReport.Verdict;
import org.jspecify.annotations.NullMarked;

/** The verdicts of a module's functions so far. It decides which function an example belongs to. */
@NullMarked
final class DiffVerdicts {
  final Map<Pair, List<Example>> examples = Collections.synchronizedMap(new IdentityHashMap<>());

  private final Map<Pair, Compared> verdicts = Collections.synchronizedMap(new IdentityHashMap<>());
  private final ProjectDiff project;
  private final ChangedSymbols changes;
  private final List<Pair> pairs;

  DiffVerdicts(ModuleDiff module, List<Pair> pairs) {
    this.project = module.project;
    this.changes = module.changes;
    this.pairs = pairs;
    pairs.forEach(it -> put(it, Compared.open(it.place(), LATE, Map.of())));
  }

  void put(Pair pair, Compared verdict) {
    verdicts.put(pair, verdict);
  }

  Compared verdict(Pair pair) {
    return Objects.requireNonNull(verdicts.get(pair));
  }

  /** Confirms the examples, and passes them on to the callees that have none of their own. */
  void settle(Open before, Open after) {
    confirm(before, after);
    proved().forEach(project.same::add);
    pairs.stream()
        .filter(it -> (it.edited() || !it.callable()) && verdict(it).verdict() == Verdict.OPEN)
        .forEach(this::throughCallers);
  }

  private Stream<String> proved() {
    return pairs.stream()
        .filter(it -> verdict(it).verdict() == Verdict.SAME)
        .flatMap(it -> it.symbols().stream());
  }

  private void confirm(Open before, Open after) {
    Map<String, Difference> confirmed =
        project.tests.write(
            pairs.stream().flatMap(it -> examples.getOrDefault(it, List.of()).stream()).toList(),
            before,
            after);
    Set<String> causes = new HashSet<>();

    for (boolean alone : List.of(true, false)) {
      for (Pair pair : pairs) {
        List<Example> shown =
            examples.getOrDefault(pair, List.of()).stream()
                .filter(it -> confirmed.containsKey(it.id()) && it.setUp().isEmpty() == alone)
                .toList();
        if (shown.isEmpty() || (!alone && verdict(pair).verdict() != Verdict.OPEN)) {
          continue;
        }
        List<String> setUp = shown.stream().flatMap(it -> it.setUp().stream()).distinct().toList();
        boolean explained = !Collections.disjoint(causes, setUp);
        verdicts.put(
            pair,
            Compared.after(
                pair.place(),
                setUp,
                explained,
                shown.stream().flatMap(it -> Stream.ofNullable(confirmed.get(it.id()))).toList()));
        if (!explained) {
          causes.add(pair.after().qualifiedName());
        }
      }
    }
  }

  /** Takes the examples of an instance, or of a caller that reaches no other edit. */
  void throughCallers(Pair pair) {
    Stream<Pair> instances =
        pairs.stream().filter(it -> it.after().template().equals(Optional.of(pair.after().name())));
    Stream<Pair> callers =
        changes.reaching(pair.symbols()).stream()
            .flatMap(name -> pairs.stream().filter(it -> it.symbols().contains(name)));
    Stream.concat(instances, callers)
        .filter(it -> it.callable() && verdict(it).verdict() == Verdict.DIFFERENT)
        .map(
            it ->
                Compared.through(
                    pair.place(),
                    it.place().name(),
                    hasOtherCause(it, pair),
                    verdict(it).differences()))
        .min(
            Comparator.comparing(Compared::verdict)
                .thenComparing(it -> !it.hasNewFault())
                .thenComparingInt(DiffVerdicts::exampleLength))
        .filter(it -> !pair.callable() || it.verdict() == Verdict.DIFFERENT)
        .ifPresent(it -> put(pair, it));
  }

  private static int exampleLength(Compared row) {
    return row.differences().stream().mapToInt(it -> it.input().length()).findFirst().orElse(0);
  }

  private boolean hasOtherCause(Pair caller, Pair callee) {
    Set<String> excluded = new HashSet<>(callee.symbols());
    // A function that is proved the same may still have lost a fault.
    if (verdict(caller).differences().stream().noneMatch(it -> it.kind() == Kind.FIXED_FAULT)) {
      proved().forEach(excluded::add);
    }
    // The compiled code does not show every edit of a type.
    Set<String> edits = new HashSet<>(changes.edited());
    pairs.stream().filter(Pair::edited).forEach(it -> edits.addAll(it.symbols()));
    return called(caller).anyMatch(changes.reaching(edits, excluded)::contains);
  }

  /** The symbols of a function, and of the changed ones that its examples call first. */
  private Stream<String> called(Pair pair) {
    List<String> setUp =
        examples.getOrDefault(pair, List.of()).stream().flatMap(it -> it.setUp().stream()).toList();
    return Stream.concat(
            Stream.of(pair),
            pairs.stream().filter(it -> setUp.contains(it.after().qualifiedName())))
        .flatMap(it -> it.symbols().stream());
  }
}
