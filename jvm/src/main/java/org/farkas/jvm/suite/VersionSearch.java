package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.Mutator;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.SuitableStrings;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.Findings;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.jvm.sequence.ArgumentPlace;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.suite.VersionOracle.Example;
import org.farkas.jvm.suite.VersionOracle.Failure;
import org.farkas.jvm.suite.VersionOracle.Kind;
import org.farkas.jvm.trial.JunitTrial;
import org.farkas.jvm.trial.Suite;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for calls on which two versions of a class differ. Its tests are those of the old version.
 */
@NullMarked
public final class VersionSearch implements AutoCloseable {
  private static final int BATCH = 24;
  private static final int MAX_PARENTS = 100;

  /** So many runs without anything new end the search of a method that has a difference. */
  private static final int PATIENCE = 150;

  private static final long SHRINKING_MILLIS = 1_500;
  private static final long CONFIRMING_FUEL = 300_000_000;

  /** One version of the class. */
  public record Version(Catalog catalog, Goals goals, Launcher launcher) {}

  /**
   * What the runs of one method have shown, with the probes that they have hit in the new version.
   */
  public record Result(List<Example> examples, long runs, BitSet probes) {}

  private final Version before;
  private final Set<String> affected;
  private final Budget whole;
  private final ChildJvm old;
  private final ChildJvm current;
  private final SplittableRandom random;
  private final VersionOracle checks;
  private final List<Sequence> seeds = new ArrayList<>();
  private final List<Failure> failures = new ArrayList<>();
  private final ClassSearch search;
  private final RegressionOracle oracle;
  private final Shrinker.Tools tools;

  /**
   * Starts both JVMs, and covers the affected methods in each for some time.
   *
   * @param translation turns a test of the new version into one of the old
   */
  public VersionSearch(
      Version before,
      Version after,
      Set<String> affected,
      Function<Sequence, Optional<Sequence>> translation,
      JavaStrategy strategy,
      long seed,
      Budget whole,
      long millis) {
    this.before = before;
    this.affected = affected;
    this.whole = whole;
    this.random = new SplittableRandom(seed);
    this.old = before.launcher().forCandidates(Environment.SEARCH);
    this.current = after.launcher().forCandidates(Environment.SEARCH);
    this.checks = new VersionOracle(before.catalog(), current, affected);
    try {
      ClassSearch newer = search(after, current, millis / 2);
      found(newer, newer.run(strategy))
          .flatMap(it -> translation.apply(it).stream())
          .forEach(seeds::add);
      search = search(before, old, millis / 2);
      Map<Integer, Evaluation<Candidate>> archive =
          search.run(
              strategy, new TestSeeds(after.catalog().unit().constants(), List.copyOf(seeds)));
      found(search, archive).forEach(seeds::add);
      search.fitness().chargeTo(whole);
      oracle = new RegressionOracle(before.catalog(), fuel(), false, OptionalInt.empty());
      tools =
          new Shrinker.Tools(
              search.fitness(),
              new SuitableStrings(new ParameterNames(before.catalog().unit().classPath())),
              new LibraryObjects(before.catalog(), archive.values()));
      old.want(edges(before));
      current.want(edges(after));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private ClassSearch search(Version version, ChildJvm jvm, long millis) {
    ClassSearch.loadClasses(version.catalog());
    jvm.initialisation();
    BitSet goals = (BitSet) version.goals().targets().clone();
    goals.set(version.catalog().unit().goals().size(), version.goals().size());
    version.goals().only(goals).targets().stream()
        .filter(it -> !affected.contains(version.goals().method(it).key()))
        .boxed()
        .toList()
        .forEach(goals::clear);
    return new ClassSearch(
        version.catalog(),
        version.goals().only(goals),
        jvm,
        whole.slice(millis),
        random.nextLong(),
        Progress.NONE);
  }

  private static Stream<Sequence> found(
      ClassSearch search, Map<Integer, Evaluation<Candidate>> archive) {
    return Stream.concat(
            archive.values().stream().map(Evaluation::test),
            search.fitness().findings().all().values().stream())
        .map(Candidate::sequence)
        .distinct();
  }

  private BitSet edges(Version version) {
    BitSet edges = new BitSet();
    version.catalog().unit().goals().stream()
        .filter(it -> affected.contains(it.method().key()))
        .forEach(it -> it.edges().forEach(edges::set));
    return edges;
  }

  private long fuel() {
    return 10 * search.fitness().fuel();
  }

  /** Compares a method of the old version that tests can call. */
  public Result compare(MethodFacts method, Budget budget) {
    Mutator mutator = new Mutator(before.catalog(), search.choices());
    Map<Kind, Failure> found = new EnumMap<>(Kind.class);
    List<Candidate> parents = new ArrayList<>();
    Set<List<BitSet>> paths = new HashSet<>();
    Set<List<Messages.Call>> tried = new HashSet<>();
    BitSet probes = new BitSet();
    long runs = 0;
    int idle = 0;
    for (List<Sequence> batch = seeds;
        idle < (found.isEmpty() ? Integer.MAX_VALUE : PATIENCE)
            && (batch.equals(seeds) || !budget.exhausted());
        batch = Stream.generate(() -> varied(mutator, method, parents)).limit(BATCH).toList()) {
      idle += BATCH;
      for (Sequence test :
          batch.stream()
              .flatMap(it -> callsOf(method, it))
              .filter(it -> tried.add(it.calls()))
              .toList()) {
        Messages.Result was =
            old.run(new Messages.Run(test.calls(), search.fitness().fuel(), test.size()));
        Candidate run = new Candidate(test, was);
        if (was.results().size() == test.size() && !whole.cancelled()) {
          Messages.Result now = current.run(new Messages.Run(test.calls(), fuel(), test.size()));
          runs += now.completed() >= test.size() - 1 && now.end() != Messages.End.INVALID ? 1 : 0;
          probes.or(now.probes());
          boolean novel = paths.add(List.of(was.probes(), now.probes()));
          if (novel && parents.size() < MAX_PARENTS) {
            parents.addAll(List.of(run, new Candidate(test, now)));
          }
          // Only observers show the state of an object, and they take several runs.
          if (novel || random.nextInt(4) == 0 || !outputs(was).equals(outputs(now))) {
            for (Failure each : failures(run).values()) {
              Kind kind = each.example().kind();
              Failure known = found.get(kind);
              if (known == null || each.example().setUp().size() < known.example().setUp().size()) {
                smallest(run, method, kind).ifPresent(it -> found.put(kind, it));
              }
            }
          }
        }
        if (budget.exhausted() && !seeds.equals(batch)) {
          break;
        }
      }
    }
    failures.addAll(found.values());
    return new Result(found.values().stream().map(Failure::example).toList(), runs, probes);
  }

  private static List<Object> outputs(Messages.Result run) {
    return List.of(run.end(), run.results(), run.finalStates(), run.printed());
  }

  /** The starts of a test that end in a call of a method. */
  private Stream<Sequence> callsOf(MethodFacts method, Sequence test) {
    return IntStream.rangeClosed(1, test.size())
        .mapToObj(test::prefix)
        .filter(it -> endsIn(method, it));
  }

  private boolean endsIn(MethodFacts method, Sequence test) {
    return test.size() > 0
        && before
            .catalog()
            .entryPoints()
            .body(test.steps().getLast().operation())
            .equals(Optional.of(method));
  }

  /** The operands of a comparison lead to its boundary. */
  private Sequence varied(Mutator mutator, MethodFacts method, List<Candidate> parents) {
    if (parents.isEmpty() || random.nextInt(4) == 0) {
      return mutator.create(method);
    }
    Candidate parent = parents.get(random.nextInt(parents.size()));
    List<ArgumentPlace> places = ArgumentPlace.ofLiterals(parent.sequence());
    if (!places.isEmpty() && random.nextInt(4) == 0) {
      // One high bit shows a narrowing conversion, to which no comparison leads.
      ArgumentPlace place = places.get(random.nextInt(places.size()));
      Object value = place.literal(parent.sequence());
      if (value instanceof Long it) {
        return place.with(parent.sequence(), it ^ (1L << Integer.SIZE));
      }
      if (value instanceof Integer it) {
        return place.with(parent.sequence(), it ^ (1 << Short.SIZE));
      }
    }
    List<Messages.Comparison> hints = Objects.requireNonNull(parent.result()).comparisons();
    Sequence child =
        mutator.mutate(
            parent.sequence(),
            method,
            hints.isEmpty() || random.nextBoolean()
                ? null
                : hints.get(random.nextInt(hints.size())));
    while (random.nextBoolean()) {
      child = mutator.mutate(child, method, null);
    }
    return child;
  }

  private Map<Kind, Failure> failures(Candidate run) {
    Findings findings = search.fitness().findings();
    if (run.crashes() || !(findings.isFault(run) || findings.isRegular(run))) {
      return Map.of();
    }
    TestCase test = oracle.assertions(TestCase.of(run, findings.isFault(run)), old, true);
    return checks.failures(checks.complete(test, old.run(test.request(fuel()))), fuel());
  }

  /**
   * Empty unless the old version passes in any surroundings, and the new one fails with fresh
   * classes.
   */
  private Optional<Failure> smallest(Candidate run, MethodFacts method, Kind kind) {
    if (Optional.ofNullable(failures(run).get(kind)).stream()
        .flatMap(it -> oracle.stable(List.of(it.test()), old, true).stream())
        .noneMatch(it -> checks.failures(it, fuel()).containsKey(kind))) {
      return Optional.empty();
    }
    Candidate small =
        Shrinker.shrink(
                tools,
                whole.slice(SHRINKING_MILLIS),
                search.fitness().run(run.sequence()),
                it -> endsIn(method, it.test().sequence()) && failures(it.test()).containsKey(kind))
            .test();
    List<TestCase> failing =
        Optional.ofNullable(failures(endsIn(method, small.sequence()) ? small : run).get(kind))
            .map(Failure::test)
            .stream()
            .toList();
    try (ChildJvm other = before.launcher().forCandidates(Environment.REHASHED)) {
      current.reload();
      return oracle.invariant(oracle.stable(failing, old, true), other, whole).stream()
          .findFirst()
          .map(it -> checks.failures(it, CONFIRMING_FUEL).get(kind));
    }
  }

  /**
   * Passes on the path and the text of each test class, and returns the path for each example that
   * has a test.
   */
  public Map<Example, String> write(BiConsumer<String, String> files) {
    TestRepair repair =
        new TestRepair(
            before.catalog(),
            new JunitTrial(before.catalog().unit(), before.goals(), before.launcher()),
            "Diff",
            true);
    Suite suite =
        failures.isEmpty()
            ? Suite.EMPTY
            : repair.tried(
                failures.stream()
                    .map(Failure::test)
                    .collect(Collectors.toCollection(ArrayList::new)),
                oracle.staticWrites());
    suite.sources().forEach(files);
    Map<Example, String> paths = new HashMap<>();
    for (Suite.Test test : suite.tests()) {
      List<Sequence> rows =
          Objects.requireNonNull(repair.rows.get(test.title())).stream()
              .map(Candidate::sequence)
              .toList();
      failures.stream()
          .filter(it -> rows.contains(it.test().run().sequence()))
          .forEach(it -> paths.put(it.example(), test.path()));
    }
    return paths;
  }

  @Override
  public void close() {
    old.close();
    current.close();
  }
}
