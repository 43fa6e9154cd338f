package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.trial.Javac;
import org.farkas.jvm.trial.JdkSpecificLines;
import org.farkas.jvm.trial.JunitTrial;
import org.farkas.jvm.trial.ProjectJdkValues;
import org.farkas.jvm.trial.Suite;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Prints tests, tries them, and weakens or drops those that fail. */
@NullMarked
final class TestRepair {
  /** After this many trials, a test with a failing assertion is dropped whole. */
  private static final int LENIENT_TRIALS = 4;

  /** The same once their budget has ended. */
  private static final int LATE_LENIENT_TRIALS = 2;

  final List<String> notes = new ArrayList<>();

  /** The rows of the tests that have passed, by their titles. */
  final Map<String, List<Candidate>> rows = new HashMap<>();

  /** The tests that have failed and are left out, with their runs. */
  final List<Map.Entry<TestCase, Suite.Test>> leftOut = new ArrayList<>();

  private final Catalog catalog;
  private final JunitTrial trial;
  private final Launcher launcher;
  private final ParameterNames parameters;
  private final String infix;
  private final boolean apart;
  private final ProjectJdkValues jdkValues = new ProjectJdkValues();

  /** The rows of tables that have failed, which are tried one by one. */
  private final Set<Candidate> alone = Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * Prepares the trials of one class.
   *
   * @param infix a word in the names of the test classes, to keep them apart from the project's own
   * @param apart see {@link Additions#apart}
   */
  TestRepair(Catalog catalog, JunitTrial trial, String infix, boolean apart) {
    this.catalog = catalog;
    this.trial = trial;
    this.launcher = trial.launcher();
    this.parameters = new ParameterNames(catalog.unit().classPath());
    this.infix = infix;
    this.apart = apart;
  }

  private int line(TestCase test) {
    return catalog
        .entryPoints()
        .body(test.last().operation())
        .filter(each -> !each.lines().isEmpty())
        .map(each -> each.lines().first())
        .orElse(Integer.MAX_VALUE);
  }

  /** Each round splits a table, or weakens or drops a test, so the rounds end. */
  Suite tried(List<TestCase> tests, Collection<String> staticWrites) {
    tests.sort(Comparator.comparingInt(this::line));
    if (!launcher.platform().settings().allowsLambdas()) {
      // Java 7 infers fewer type arguments than the compiler of this trial.
      tests.replaceAll(it -> it.fault() ? it : it.withRawTypes());
    }

    boolean tables =
        launcher.platform().junit() != JUnit.JUNIT4
            && catalog.unit().classPath().entryOf(JUnit.CSV_SOURCE).isPresent();
    for (int runs = 0; ; ) {
      Map<String, TestClassSource> classes = new TreeMap<>();
      for (List<TestCase> part :
          tests.stream().collect(Collectors.groupingBy(TestCase::fault)).values()) {
        TestClassSource source =
            new TestClassSource(
                catalog,
                infix,
                parameters,
                TestTable.of(part, it -> tables && !alone.contains(it.run())),
                staticWrites,
                launcher.platform(),
                apart);
        classes.put(source.path(), source);
      }
      Map<String, String> sources = new TreeMap<>();
      classes.forEach((path, source) -> sources.put(path, text(source)));
      Suite suite = trial.ofNew(sources);
      DebugLog.log("suite trial of %d tests; compile errors: %s", tests.size(), suite.problems());
      List<Suite.Test> failing =
          suite.tests().stream().filter(it -> it.failed() && !capturesOutput(it, classes)).toList();
      if (suite.problems().isEmpty() && failing.isEmpty()) {
        for (Suite.Test each : suite.tests()) {
          rows.put(
              each.title(),
              Objects.requireNonNull(classes.get(each.path()))
                  .named(each.method())
                  .orElseThrow()
                  .rows()
                  .stream()
                  .map(TestCase::run)
                  .toList());
        }
        return suite;
      }
      suite
          .problems()
          .forEach(
              each ->
                  refused(
                      each,
                      Optional.ofNullable(classes.get(each.path()))
                          .flatMap(source -> source.at(each.line())),
                      tests));
      runs += suite.problems().isEmpty() ? 1 : 0;
      for (Suite.Test each : failing) {
        failed(
            each,
            Objects.requireNonNull(classes.get(each.path())),
            tests,
            runs <= (trial.budget().over() ? LATE_LENIENT_TRIALS : LENIENT_TRIALS));
      }
    }
  }

  /** The sandbox refuses {@code System.setOut}, so such a test of a difference is only compiled. */
  private static boolean capturesOutput(Suite.Test run, Map<String, TestClassSource> classes) {
    return run.result().detail().equals(StopReasons.SETTINGS)
        && Objects.requireNonNull(classes.get(run.path()))
            .named(run.method())
            .orElseThrow()
            .first()
            .checks()
            .stream()
            .anyMatch(it -> it.moment() == Check.Moment.OUTPUT);
  }

  private String text(TestClassSource source) {
    return JdkSpecificLines.marked(
        source.text(),
        line ->
            source
                .at(line)
                .map(TestClassSource.Origin::check)
                .filter(jdkValues::isReplaced)
                .isPresent(),
        launcher.platform().jdk().release());
  }

  private void refused(
      Javac.Problem problem, Optional<TestClassSource.Origin> origin, List<TestCase> tests) {
    TestCase test =
        origin
            .orElseThrow(
                () ->
                    DiagnosticException.internal(
                        "suite-not-compilable",
                        "the generated suite does not compile: " + problem.message()))
            .test();
    Check check = origin.get().check();
    if (check != null) {
      replace(tests, test, test.without(check));
    } else if (test.fault()
        && test.run().thrown().filter(it -> it.type().endsWith("ClassCastException")).isPresent()) {
      replace(tests, test, null); // the test itself has put a wrong element into a container
    } else if (replace(tests, test, test.erased() ? null : test.withRawTypes()) && test.erased()) {
      notes.add(
          "a test of %s is left out, because it does not compile: %s"
              .formatted(test.last().operation(), problem.message()));
    }
  }

  private void failed(
      Suite.Test run, TestClassSource source, List<TestCase> tests, boolean lenient) {
    TestTable table = source.named(run.method()).orElseThrow();
    table.rows().forEach(it -> alone.add(it.run()));
    if (!table.isSingle()) {
      return;
    }
    TestCase test = table.first();
    Optional<Check> check = run.line().flatMap(source::at).map(TestClassSource.Origin::check);
    Optional<Check> replacement =
        check.flatMap(old -> run.onProjectJdk().flatMap(each -> jdkValues.replacement(old, each)));
    if (replacement.isPresent()) {
      List<Check> checks = new ArrayList<>(test.checks());
      checks.set(checks.indexOf(check.orElseThrow()), replacement.get());
      replace(tests, test, test.with(test.sequence(), checks));
      return;
    }
    check = check.filter(_ -> lenient);
    DebugLog.log(
        "%s %s: %s",
        run.method(), check.isPresent() ? "loses an assertion" : "is left out", run.failure());
    if (check.isEmpty()) {
      leftOut.add(Map.entry(test, run));
    }
    replace(tests, test, check.map(test::without).orElse(null));
  }

  private static boolean replace(List<TestCase> tests, TestCase old, @Nullable TestCase other) {
    int index = tests.indexOf(old);
    if (index >= 0) {
      var _ = other == null ? tests.remove(index) : tests.set(index, other);
    }
    return index >= 0;
  }
}
