package org.farkas.app.diff.c;

import static org.farkas.report.DiffReport.LATE;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.diff.c.FunctionPairs.Pair;
import org.farkas.app.diff.runs.DifferenceSearch;
import org.farkas.app.diff.runs.DifferenceSearch.Unit;
import org.farkas.app.diff.runs.Example;
import org.farkas.app.project.ProjectModules.Open;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Reachable;
import org.farkas.cfg.linked.ChangedSymbols;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.ir.Definition;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Difference;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.DiffReport.Verdict;
import org.farkas.report.console.Phrases;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Compares two versions of one source file, each with the changed code that it calls elsewhere. */
@NullMarked
final class ModuleDiff {
  private static final int MAX_LINKED = 8;
  private static final int MAX_NEAREST = 3;

  final ProjectDiff project;
  final Path old;
  final Path file;
  final ChangedSymbols changes;

  private final DiffJob job;
  private final List<Path> oldFiles;
  private final List<Path> newFiles;
  private final Map<Pair, Compared> verdicts = Collections.synchronizedMap(new IdentityHashMap<>());
  private final Map<Pair, List<Example>> examples =
      Collections.synchronizedMap(new IdentityHashMap<>());

  ModuleDiff(ProjectDiff project, Path old, Path file) {
    this.project = project;
    this.old = old;
    this.file = file;
    this.job = project.job;
    this.oldFiles = project.files.withCallees(List.of(old, file));
    this.newFiles = project.files.withCallees(List.of(file, old));
    this.changes =
        new ChangedSymbols(
            FileCode.joined(project.before.code(oldFiles)),
            FileCode.joined(project.after.code(newFiles)));
  }

  FileCode was() {
    return project.before.code(old);
  }

  FileCode now() {
    return project.after.code(file);
  }

  /**
   * Without what reaches a change only through functions that other modules have proved the same.
   */
  Set<String> affected() {
    return changes.affected(
        project.same.stream()
            .filter(
                it ->
                    !now().definitions().containsKey(it) && project.after.exporters(it).size() == 1)
            .collect(Collectors.toSet()));
  }

  /**
   * Of some symbols, those that both versions of this file have, and that no other module has
   * taken.
   */
  private Stream<String> own(Set<String> symbols) {
    return symbols.stream()
        .filter(
            it ->
                was().definitions().containsKey(it)
                    && now().definitions().containsKey(it)
                    && !project.claimed.contains(key(it)));
  }

  private List<Object> key(String symbol) {
    return List.of(
        symbol.replace(now().input().prefix(), ""),
        Stream.of(was(), now())
            .map(it -> Optional.ofNullable(it.definitions().get(symbol)).map(Definition::hash))
            .toList());
  }

  /** Whether this module is the first with this code of a header's function. */
  boolean claim(Place place, List<String> symbols) {
    boolean otherCode = project.claimed.addAll(symbols.stream().map(this::key).toList());
    return project.claimed.add(List.of(place)) || otherCode;
  }

  boolean hasOwnChanges() {
    return own(changes.edited()).findAny().isPresent()
        || !was().exportedFunctions().equals(now().exportedFunctions());
  }

  boolean callsChangedCode() {
    return own(affected()).findAny().isPresent();
  }

  void run(Budget time) {
    if (time.exhausted()) {
      own(affected())
          .forEach(it -> job.add(Compared.open(project.place(now(), file, it), LATE, Map.of())));
      if (job.changed.contains(file)) {
        job.add(Compared.open(job.place("(the file)", file, 0), LATE, Map.of()));
      }
      return;
    }
    Queue<Open> opened = new ConcurrentLinkedQueue<>();
    try (Background<Optional<Open>> earlier =
        Background.start("old module", () -> open(project.before, oldFiles, opened))) {
      Optional<Open> after = open(project.after, newFiles, opened);
      FunctionPairs functions = new FunctionPairs(this, earlier.result(), after);
      if (!functions.pairs.isEmpty()) {
        compare(functions, earlier.result().orElseThrow(), after.orElseThrow(), time);
      }
      addOtherChanges(functions);
    } finally {
      opened.forEach(Open::close);
      verdicts.values().forEach(job::add);
    }
  }

  private Optional<Open> open(ProjectVersion version, List<Path> files, Queue<Open> opened) {
    FileCode code = version.code(files.getFirst());
    Set<String> affected = affected();
    Predicate<FunctionInfo> entries =
        it ->
            code.symbols(it).isEmpty()
                || code.symbols(it).stream().anyMatch(affected::contains)
                || job.changed.contains(job.versions.current(Path.of(it.where().file())));
    List<ModuleSource> others =
        files.stream()
            .skip(1)
            .limit(MAX_LINKED)
            .filter(version.compiled::containsKey)
            .map(version::source)
            .toList();
    while (true) {
      try {
        Open open = version.project.open(version.source(files.getFirst()), others, entries);
        opened.add(open);
        return Optional.of(open);
      } catch (DiagnosticException e) {
        if (e.diagnostic().code().equals("no-functions")) {
          return Optional.empty();
        }
        if (others.isEmpty()) {
          throw e;
        }
        DebugLog.failure("linking the changed callees", e);
        others = List.of();
      }
    }
  }

  /** Changed code or data that no compared function reaches, such as a table for other programs. */
  private void addOtherChanges(FunctionPairs functions) {
    Set<String> compared =
        functions.pairs.stream().flatMap(it -> it.symbols().stream()).collect(Collectors.toSet());
    for (String name : changes.affected(project.same)) {
      if (name.startsWith(now().input().prefix() + "llvm.") && !name.endsWith("used")) {
        job.add(
            Compared.open(
                job.place("(start-up code)", file, 0),
                "constructors of variables and assembly outside functions are not compared",
                Map.of()));
      } else if (changes.edited().contains(name)
          && was().exports(name)
          && !name.startsWith("_ZT")
          && (now().exports(name) || !was().exportedFunctions().contains(name))
          && !ProjectDiff.hasMoved(project.before, project.after, name)
          && Collections.disjoint(Reachable.from(name, changes::users), compared)) {
        job.add(
            Compared.open(
                project.place(now(), file, name),
                "its definition has changed, and no compared function of its file uses it",
                Map.of()));
      }
    }
  }

  private void compare(FunctionPairs functions, Open before, Open after, Budget time) {
    ModuleProofs proofs =
        new ModuleProofs(
            this,
            project.before.code(oldFiles),
            project.after.code(newFiles),
            after.engine().source());
    // A callee has more users than its callers, and so comes first.
    List<Pair> pairs =
        functions.pairs.stream()
            .sorted(
                Comparator.comparingInt(
                    it ->
                        -Reachable.fromAll(
                                it.symbols(), (String name) -> changes.users(name).stream())
                            .size()))
            .toList();
    pairs.forEach(it -> verdicts.put(it, Compared.open(it.place(), LATE, Map.of())));

    DifferenceSearch.Change change = change(pairs, before, after);
    Function<Pair, DifferenceSearch> search =
        it ->
            new DifferenceSearch(
                new Unit(before, it.before()), new Unit(after, it.after()), change, job.whole);
    List<Pair> nearest = nearest(pairs);
    Predicate<Pair> urgent =
        it -> it.edited() || nearest.contains(it) || job.isNamed(it.place().name());
    List<Pair> first = pairs.stream().filter(urgent).toList();
    long start = job.whole.nowMillis();
    for (Pair each : first) {
      job.showFirst(each.place());
      proofs.tryFirst(each, time);
    }
    job.forAll(
        first, it -> it.place().name(), it -> decide(it, proofs, search, job.millis(true), time));
    Budget rest = time.slice(job.forCallers(start).remainingMillis());
    job.forAll(
        pairs.stream().filter(urgent.negate()).toList(),
        it -> it.place().name(),
        it -> {
          proofs.tryFirst(it, rest);
          decide(it, proofs, search, job.millis(false), rest);
        });
    for (Pair each : pairs) {
      if (!functions.isPublic(each.after())
          && !each.after().addressTaken()
          && !each.before().addressTaken()
          && proofs.tryThroughCallers(each)) {
        examples.remove(each);
        verdicts.put(each, proofs.same(each).orElseThrow());
      }
    }
    confirm(pairs, before, after);
    pairs.stream()
        .filter(it -> !it.callable() && verdict(it).verdict() == Verdict.OPEN)
        .forEach(it -> throughCallers(it, pairs));
    pairs.stream()
        .filter(it -> verdict(it).verdict() == Verdict.SAME)
        .forEach(it -> project.same.addAll(it.symbols()));
    proofs.write();
  }

  /** Some users of the changes that tests cannot call, such as tables and private methods. */
  private List<Pair> nearest(List<Pair> pairs) {
    Set<String> hidden = own(changes.edited()).collect(Collectors.toCollection(HashSet::new));
    pairs.stream().filter(Pair::callable).forEach(it -> it.symbols().forEach(hidden::remove));
    Set<String> users =
        Reachable.fromAll(List.copyOf(hidden), (String it) -> changes.users(it).stream());
    return pairs.stream()
        .filter(it -> it.callable() && !Collections.disjoint(users, it.symbols()))
        .limit(MAX_NEAREST)
        .toList();
  }

  private boolean hasOtherCause(Pair caller, Pair callee, List<Pair> pairs) {
    return pairs.stream()
        .filter(it -> it.edited() && verdict(it).verdict() != Verdict.SAME)
        .flatMap(it -> it.symbols().stream())
        .filter(it -> !caller.symbols().contains(it) && !callee.symbols().contains(it))
        .anyMatch(
            it -> !Collections.disjoint(Reachable.from(it, changes::users), caller.symbols()));
  }

  private Compared verdict(Pair pair) {
    return Objects.requireNonNull(verdicts.get(pair));
  }

  private DifferenceSearch.Change change(List<Pair> pairs, Open before, Open after) {
    Set<String> unlinked = new HashSet<>();
    for (String symbol :
        Stream.concat(affected().stream(), project.files.recounted.stream()).toList()) {
      boolean ofProject =
          Stream.of(project.before, project.after).anyMatch(it -> !it.exporters(symbol).isEmpty());
      // The stub of a library function that only one version calls would invent a difference.
      boolean invented =
          was().bitcode().symbols().needed().contains(symbol)
                  != now().bitcode().symbols().needed().contains(symbol)
              && Stream.of(before, after)
                  .map(Open::engine)
                  .anyMatch(
                      it ->
                          it.source()
                                  .function(symbol)
                                  .filter(FunctionInfo::fromSystemHeader)
                                  .isPresent()
                              && !AssertedCalls.commandsOf(it.program().module(), it.source())
                                  .commands()
                                  .contains(symbol));
      if (ofProject || invented) {
        unlinked.add(symbol);
        Stream.of(before, after)
            .flatMap(it -> it.engine().program().doubles().stubs().stream())
            .filter(
                it ->
                    it.owner().isEmpty()
                        && Demangler.readable(symbol)
                            .replaceFirst("[\\[(].*", "")
                            .equals(it.qualifiedName()))
            .forEach(it -> unlinked.add(it.symbol()));
      }
    }
    Set<String> names =
        Stream.concat(
                pairs.stream()
                    .flatMap(
                        it ->
                            Stream.of(
                                it.before().name(), it.after().name(), it.after().qualifiedName())),
                changes.edited().stream().map(it -> it.replace(now().input().prefix(), "")))
            .collect(Collectors.toSet());
    return new DifferenceSearch.Change(
        names,
        it ->
            changes.edited().contains(it) || changes.edited().contains(now().input().prefix() + it),
        unlinked::contains);
  }

  /** A quick search comes before the slow proofs, and those before the slow search. */
  private void decide(
      Pair pair,
      ModuleProofs proofs,
      Function<Pair, DifferenceSearch> start,
      long millis,
      Budget time) {
    proofs.same(pair).ifPresent(it -> verdicts.put(pair, it));
    if (time.exhausted() || proofs.isFinal(pair) || !job.wants(pair.place().name())) {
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
      try (DifferenceSearch search = start.apply(pair)) {
        search.natively(job.whole.slice(millis / 5));
        if (!search.hasFound()) {
          proofs.tryOthers(pair, time.slice(millis));
        }
        if (!proofs.isFinal(pair)) {
          search.thoroughly(time.slice(proofs.same(pair).isPresent() ? millis / 5 : millis));
        }
        examples.put(pair, search.examples());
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

  private void confirm(List<Pair> pairs, Open before, Open after) {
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

  /**
   * A function that tests cannot call gets the examples of an instance or of its nearest caller.
   */
  private void throughCallers(Pair pair, List<Pair> pairs) {
    Stream<Pair> callers =
        Reachable.fromAll(pair.symbols(), (String it) -> changes.users(it).stream()).stream()
            .flatMap(name -> pairs.stream().filter(it -> it.symbols().contains(name)));
    Stream.concat(
            pairs.stream()
                .filter(it -> it.after().template().equals(Optional.of(pair.after().name()))),
            callers)
        .filter(it -> it.callable() && verdict(it).verdict() == Verdict.DIFFERENT)
        .findFirst()
        .ifPresent(
            it ->
                verdicts.put(
                    pair,
                    Compared.through(
                        pair.place(),
                        it.place().name(),
                        hasOtherCause(it, pair, pairs),
                        verdict(it).differences())));
  }
}
