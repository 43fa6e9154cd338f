package org.farkas.jvm.trial;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.agent.Variation;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.mutants.ClassMutants;
import org.farkas.jvm.mutants.MutationTrial;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.run.ProjectJvm;
import org.farkas.jvm.run.ToolJars;
import org.farkas.jvm.search.Goals;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Compiles a suite at the subject's release and runs it under JaCoCo's probes with freshly loaded
 * classes in two JVMs, with opposite orders and different time zones, locales and clocks. The
 * second one varies what a test reads of these. If the project has another JDK, the first JVM is of
 * that one.
 *
 * @param budget for the repetitions with other clocks; every test runs in both JVMs even after it
 * @param known the result for sources that this command has tried already
 */
@NullMarked
public record JunitTrial(
    ClassUnit unit, Goals goals, Launcher launcher, Budget budget, Suite known) {
  static final long FUEL = 200_000_000;
  private static final String TEST =
      "org/junit/(\\w+/)*((Parameterized|Repeated)?Test|TestFactory)";
  private static final Comparator<Messages.RunTest> FINDINGS_LAST =
      Comparator.comparing(each -> each.className().endsWith(Suite.FINDINGS_SUFFIX));

  /** A trial without a time limit. */
  public JunitTrial(ClassUnit unit, Goals goals, Launcher launcher) {
    this(unit, goals, launcher, Budget.ofMillis(Long.MAX_VALUE), Suite.EMPTY);
  }

  public JunitTrial within(Budget limit) {
    return new JunitTrial(unit, goals, launcher, limit, known);
  }

  public JunitTrial knowing(Suite tried) {
    return new JunitTrial(unit, goals, launcher, budget, tried);
  }

  /** Runs a stored suite. */
  public Suite of(Map<String, String> sources) {
    if (sources.equals(known.sources())) {
      return known;
    }
    boolean varied = sources.values().stream().anyMatch(each -> each.contains(Suite.VARIED));
    if (varied && !known.tests().isEmpty()) {
      Suite once = ofStored(sources, false);
      if (once.tests().stream().allMatch(this::isAsKnown)) {
        return once;
      }
    }
    return ofStored(sources, varied);
  }

  private Suite ofStored(Map<String, String> sources, boolean varied) {
    return retried(it -> it.of(sources, varied, false), _ -> true);
  }

  /** Such a test has had its repetitions, and has shown all its goals in each. */
  private boolean isAsKnown(Suite.Test test) {
    return known.tests().stream()
        .anyMatch(
            it ->
                it.title().equals(test.title())
                    && it.failed() == test.failed()
                    && test.covered().stream().allMatch(it.covered()::get));
  }

  /** Runs new tests. One also fails for an effect of an initialiser, or at the end of the JVM. */
  public Suite ofNew(Map<String, String> sources) {
    return retried(
        it -> it.of(sources, true, launcher.avoidsEffects()),
        it ->
            it.failure().contains("Initializer")
                || it.result().detail().startsWith(StopReasons.INITIALISER));
  }

  /** Uses new JVMs after a failure that may come from what other suites have left in a library. */
  private Suite retried(Function<JunitTrial, Suite> trial, Predicate<Suite.Test> doubtful) {
    Suite suite = trial.apply(this);
    return launcher
        .cold()
        .filter(_ -> suite.tests().stream().filter(Suite.Test::failed).anyMatch(doubtful))
        .map(it -> trial.apply(new JunitTrial(unit, goals, it, budget, known)))
        .orElse(suite);
  }

  private Suite of(Map<String, String> sources, boolean varied, boolean avoidsEffects) {
    if (sources.isEmpty()) {
      return Suite.EMPTY;
    }
    Javac.Output compiled = compile(sources);
    if (!compiled.problems().isEmpty()) {
      return new Suite(sources, compiled.problems(), List.of());
    }
    List<Messages.RunTest> enabled = enabled(compiled.classes());
    List<Messages.RunTest> disabled =
        methods(compiled.classes(), TEST).stream().filter(it -> !enabled.contains(it)).toList();
    Map<String, byte[]> portable = JdkSpecificLines.without(compiled.classes(), sources);

    // Where the project's JDK is missing or has changed, the marked assertions are not checked.
    Optional<ProjectJvm> own =
        launcher.onProjectJdk(
            JdkSpecificLines.areFor(launcher.platform().jdk().release(), sources)
                ? compiled.classes()
                : portable);
    List<Suite.Test> tests = run(enabled, portable, varied, avoidsEffects, own);
    disabled.forEach(
        each ->
            tests.add(
                new Suite.Test(
                    each.className(),
                    each.method(),
                    Messages.Result.lost(Messages.End.CRASHED, Suite.DISABLED),
                    new BitSet(),
                    Optional.empty())));
    return new Suite(sources, List.of(), tests);
  }

  /** The project's JDK takes the place of the eastern JVM, unless a failure there needs a cause. */
  private List<Suite.Test> run(
      List<Messages.RunTest> methods,
      Map<String, byte[]> classes,
      boolean varied,
      boolean avoidsEffects,
      Optional<ProjectJvm> own) {
    List<List<Messages.Result>> later;
    try (ChildJvm east = own.isEmpty() ? launcher.forTests(Environment.EAST, classes) : null;
        ChildJvm west = launcher.forTests(Environment.WEST, classes)) {
      // The findings stay last, so that a regular test gets what the static initialisers cover.
      Map<Messages.RunTest, List<Messages.Result>> results = new LinkedHashMap<>();
      methods.reversed().stream()
          .sorted(FINDINGS_LAST)
          .forEachOrdered(
              each ->
                  results.put(
                      each,
                      varied ? creditable(west.vary(each, budget)) : List.of(west.run(each))));
      if (avoidsEffects) {
        LateEffects.failCauses(results, west, budget);
      }
      later = methods.stream().map(each -> Objects.requireNonNull(results.get(each))).toList();
      if (east != null) {
        return compared(methods, east.runAll(methods), later);
      }
    }
    List<Suite.Test> tests = compared(methods, later.stream().map(List::getFirst).toList(), later);
    confirm(tests, own.orElseThrow());
    if (tests.stream().anyMatch(it -> it.onProjectJdk().isPresent())) {
      try (ChildJvm east = launcher.forTests(Environment.EAST, classes)) {
        tests = compared(methods, east.runAll(methods), later);
      }
      confirm(tests, own.orElseThrow());
    }
    return tests;
  }

  /** A test that asks about the JDK earns no coverage if the project's JDK cannot confirm it. */
  private List<Messages.Result> creditable(Variation.Outcome outcome) {
    if (launcher.missingJdk().isPresent()
        && (outcome.jdkDependentStatics() || !outcome.jdkDependent().isEmpty())) {
      outcome.results().forEach(it -> it.probes().clear());
    }
    return outcome.results();
  }

  private List<Suite.Test> compared(
      List<Messages.RunTest> methods,
      List<Messages.Result> first,
      List<List<Messages.Result>> later) {
    BitSet inAll = covered(first);
    inAll.and(covered(later.stream().map(List::getFirst).toList()));
    inAll.andNot(neverSteady(later));
    List<Suite.Test> tests = new ArrayList<>();
    for (int i = 0; i < methods.size(); i++) {
      Messages.Result result =
          later.get(i).stream()
              .filter(each -> each.end() != Messages.End.RETURNED)
              .findFirst()
              .orElse(first.get(i));
      BitSet covered = result.end() == Messages.End.RETURNED ? goals.shownBy(result) : new BitSet();
      covered.and(inAll);
      covered.andNot(unsteady(later.get(i)));
      tests.add(
          new Suite.Test(
              methods.get(i).className(),
              methods.get(i).method(),
              result,
              covered,
              Optional.empty()));
    }
    return tests;
  }

  /**
   * The goals that some repetitions of a test cover and others do not. Its first run does not
   * count, because only that one runs the static initialisers.
   */
  private BitSet unsteady(List<Messages.Result> runs) {
    List<BitSet> covered = runs.stream().skip(1).map(goals::shownBy).toList();
    BitSet unsteady = new BitSet();
    for (BitSet each : covered) {
      BitSet difference = (BitSet) each.clone();
      difference.xor(covered.getFirst());
      unsteady.or(difference);
    }
    return unsteady;
  }

  /** The goals that are unsteady in each test that covers them. */
  private BitSet neverSteady(List<List<Messages.Result>> tests) {
    BitSet unsteady = new BitSet();
    BitSet steady = new BitSet();
    for (List<Messages.Result> runs : tests) {
      BitSet own = unsteady(runs);
      BitSet covered = goals.shownBy(runs.getLast());
      covered.andNot(own);
      steady.or(covered);
      unsteady.or(own);
    }
    unsteady.andNot(steady);
    return unsteady;
  }

  /** Repeats the tests that have passed; a branch counts only if they cover it there too. */
  private void confirm(List<Suite.Test> tests, ProjectJvm jvm) {
    List<Suite.Test> passed = tests.stream().filter(each -> !each.failed()).toList();
    List<ProjectJvm.Run> runs = jvm.runAll(passed.stream().map(JunitTrial::request).toList());
    BitSet probes = new BitSet();
    runs.stream()
        .filter(each -> each.failure().isEmpty())
        .forEach(each -> probes.or(each.probes()));
    for (int i = 0; i < passed.size(); i++) {
      Suite.Test test = passed.get(i);
      BitSet covered = new BitSet();
      if (runs.get(i).failure().isEmpty()) {
        test.covered().stream().filter(goal -> !misses(goal, probes)).forEach(covered::set);
      }
      tests.set(
          tests.indexOf(test),
          new Suite.Test(
              test.className(), test.method(), test.result(), covered, runs.get(i).failure()));
    }
  }

  /** Whether a goal has probes, and a run has hit none of them. */
  public boolean misses(int goal, BitSet probes) {
    return goals
        .ofUnit(goal)
        .filter(it -> (it.isBranch() || it.isOfSource()) && !it.probes().intersects(probes))
        .isPresent();
  }

  private static Messages.RunTest request(Suite.Test test) {
    return new Messages.RunTest(test.className(), test.method(), FUEL);
  }

  /** Runs the tests of a suite that have passed on each mutant. Those of findings do not count. */
  public Map<Integer, MutantRun> onMutants(Suite suite, ClassMutants mutants, Budget budget) {
    List<Messages.RunTest> tests =
        suite.tests().stream()
            .filter(each -> !each.showsFault() && !each.failed() && !each.disabled())
            .map(JunitTrial::request)
            .toList();
    return MutationTrial.run(
        mutants,
        launcher,
        JdkSpecificLines.without(compile(suite.sources()).classes(), suite.sources()),
        tests,
        budget);
  }

  /** A stored suite keeps its framework, whatever the project has now. */
  private static JUnit framework(Map<String, String> sources) {
    return JUnit.usedIn(String.join("\n", sources.values()));
  }

  static List<Messages.RunTest> enabled(Map<String, byte[]> classes) {
    List<Messages.RunTest> disabled = methods(classes, "org/junit/(Ignore|jupiter/api/Disabled)");
    return methods(classes, TEST).stream().filter(it -> !disabled.contains(it)).toList();
  }

  Javac.Output compile(Map<String, String> sources) {
    JUnit junit = framework(sources);
    List<Path> classPath = new ArrayList<>(unit.classPath().entries());
    if (!junit.isOn(unit.classPath())) {
      classPath.addAll(junit == JUnit.JUNIT4 ? ToolJars.of(junit) : ToolJars.engine());
    }
    return Javac.compile(sources, classPath, List.of(), unit.release(), launcher.tools());
  }

  private BitSet covered(List<Messages.Result> results) {
    BitSet probes = new BitSet();
    BitSet covered = new BitSet();
    for (Messages.Result each : results) {
      probes.or(each.probes());
      covered.or(goals.shownBy(each));
    }
    unit.checkAgainstJacoco(probes);
    return covered;
  }

  /**
   * The methods with an annotation that matches, or in a class with one; those of the findings come
   * last.
   */
  private static List<Messages.RunTest> methods(Map<String, byte[]> classes, String annotation) {
    List<Messages.RunTest> found = new ArrayList<>();
    classes.forEach(
        (name, bytes) -> {
          ClassNode node = new ClassNode();
          new ClassReader(bytes).accept(node, ClassReader.SKIP_CODE);
          node.methods.stream()
              .filter(
                  method ->
                      Stream.concat(
                              Stream.ofNullable(node.visibleAnnotations),
                              Stream.ofNullable(method.visibleAnnotations))
                          .flatMap(List::stream)
                          .anyMatch(each -> each.desc.matches("L" + annotation + ";")))
              .forEach(method -> found.add(new Messages.RunTest(name, method.name, FUEL)));
        });
    found.sort(FINDINGS_LAST);
    return found;
  }
}
