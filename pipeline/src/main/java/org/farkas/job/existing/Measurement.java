package org.farkas.job.existing;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.farkas.report.ExistingTestRun;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.farkas.trace.ExistingCoverage;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * The rows and switch labels that each of the project's own passing tests showed. It is filled by
 * one thread, and may then be read by many.
 */
@NullMarked
public final class Measurement {
  /** A result names at most this many tests for a row or label. */
  private static final int NAMED_TESTS = 10;

  private final Path root;

  /** The tests that results always name, because they are linked to requirements. */
  private final BitSet linked = new BitSet();

  /** The numbers of the passing tests by their names. */
  final SequencedMap<String, Integer> passed = new LinkedHashMap<>();

  final SequencedSet<ExistingTestRun.Problem> failed = new LinkedHashSet<>();
  final SortedSet<String> skipped = new TreeSet<>();
  final SortedSet<String> disabled = new TreeSet<>();
  final SortedMap<String, String> unmeasured = new TreeMap<>();
  final SortedMap<String, MeasuredFile> files = new TreeMap<>();

  /**
   * One source file.
   *
   * @param hash of the text that was built
   * @param sites by {@linkplain SiteNames site} and then by row or label, the tests
   */
  record MeasuredFile(String hash, SortedMap<String, SortedMap<String, BitSet>> sites) {
    BitSet tests(String site, String outcome) {
      return sites
          .computeIfAbsent(site, _ -> new TreeMap<>())
          .computeIfAbsent(outcome, _ -> new BitSet());
    }
  }

  /** Starts an empty measurement of the project in a folder. */
  public Measurement(Path root) {
    this.root = ProjectFiles.real(root);
  }

  public Path root() {
    return root;
  }

  /** Notes a test that passed. Tests of one name count as one. */
  public void pass(String test) {
    passed.putIfAbsent(test, passed.size());
  }

  /** Lets results name some of the passing tests wherever they cover a target. */
  public void alwaysName(Function<Set<String>, Stream<String>> choice) {
    choice.apply(passed.keySet()).forEach(it -> linked.set(passed.getOrDefault(it, 0)));
  }

  public void fail(String test, String reason) {
    failed.add(new ExistingTestRun.Problem(test, reason));
  }

  /** Notes a test that started, but that its runner reports as skipped. */
  public void skipTest(String test) {
    skipped.add(test);
  }

  public void disableTest(String test) {
    disabled.add(test);
  }

  /** Notes a file, named from the root, that was built without instrumentation. */
  public void skip(String file, String reason) {
    unmeasured.putIfAbsent(file, reason);
  }

  /**
   * Returns a function that adds what a passing test showed in one built file.
   *
   * @param builtRoot the copy of the project that the model's files lie in
   */
  public BiConsumer<String, Observations> recorder(DecisionModel model, Path builtRoot) {
    SiteNames names = SiteNames.of(model, file -> name(file, builtRoot));
    return (test, shown) -> {
      pass(test);
      int number = passed.getOrDefault(test, 0);
      for (DecisionRow row : shown.rows()) {
        tests(names.decisions().get(row.decision()), row.pattern(), builtRoot).set(number);
      }
      for (Observations.SwitchSelection each : shown.selections()) {
        String label = String.valueOf(each.caseIndex());
        tests(names.switches().get(each.switchId()), label, builtRoot).set(number);
      }
    };
  }

  private BitSet tests(SiteNames.Site site, String outcome, Path builtRoot) {
    return files
        .computeIfAbsent(
            site.file(),
            file -> new MeasuredFile(ContentHash.ofFile(builtRoot.resolve(file)), new TreeMap<>()))
        .tests(site.name(), outcome);
  }

  private String name(String file, Path folder) {
    Path real = ProjectFiles.real(folder.resolve(file));
    return (real.startsWith(folder) ? folder : root).relativize(real).toString();
  }

  /** Forgets the files whose text in the project is not the measured one. */
  public void dropOutdated() {
    for (String file : List.copyOf(files.keySet())) {
      if (!isCurrent(file, Objects.requireNonNull(files.get(file)).hash())) {
        files.remove(file);
        skip(file, "the tests ran on another version of it");
      }
    }
  }

  boolean isCurrent(String file, String hash) {
    return ContentHash.ofFile(root.resolve(file)).equals(hash);
  }

  /** What the tests showed in a model of the project. Its relative paths start at the root. */
  public ExistingCoverage of(DecisionModel model) {
    SiteNames names = SiteNames.of(model, file -> name(file, root));
    Map<DecisionRow, BitSet> rows = new LinkedHashMap<>();
    for (Decision decision : model.decisions()) {
      EvaluationTree tree = EvaluationTree.of(decision);
      outcomes(names.decisions().get(decision.id()))
          .forEach((pattern, tests) -> tree.row(pattern).ifPresent(row -> rows.put(row, tests)));
    }
    Map<Observations.SwitchSelection, BitSet> labels = new LinkedHashMap<>();
    for (SwitchInfo choice : model.switches()) {
      Map<String, BitSet> taken = outcomes(names.switches().get(choice.id()));
      for (int i = 0; i < choice.cases().size(); i++) {
        BitSet tests = taken.get(String.valueOf(i));
        if (tests != null) {
          labels.put(new Observations.SwitchSelection(choice.id(), i), tests);
        }
      }
    }
    return named(rows, labels);
  }

  /** The decisions of a model that the tests ran only in a form with other conditions. */
  public List<Decision> builtDifferently(DecisionModel model) {
    SiteNames names = SiteNames.of(model, file -> name(file, root));
    Set<SiteNames.Site> own = new HashSet<>(names.decisions());
    own.addAll(names.switches());
    return model.decisions().stream()
        .filter(Decision::counts)
        .filter(
            decision -> {
              SiteNames.Site site = names.decisions().get(decision.id());
              MeasuredFile file = files.get(site.file());
              String place = site.withoutHash();
              return file != null
                  && outcomes(site).isEmpty()
                  && file.sites().subMap(place, place + Character.MAX_VALUE).keySet().stream()
                      .anyMatch(name -> !own.contains(new SiteNames.Site(site.file(), name)));
            })
        .toList();
  }

  private Map<String, BitSet> outcomes(SiteNames.Site site) {
    MeasuredFile file = files.get(site.file());
    return file == null ? Map.of() : file.sites().getOrDefault(site.name(), new TreeMap<>());
  }

  /** The tests that cover least are named first, because they are most likely about the target. */
  private ExistingCoverage named(
      Map<DecisionRow, BitSet> rows, Map<Observations.SwitchSelection, BitSet> labels) {
    int[] sizes = new int[passed.size()];
    rows.values().forEach(tests -> tests.stream().forEach(test -> sizes[test]++));
    Comparator<Integer> order =
        Comparator.<Integer>comparingInt(test -> sizes[test]).thenComparingInt(test -> test);
    SortedMap<Integer, Observations> shown = new TreeMap<>(order);
    Function<BitSet, Stream<Observations>> chosen =
        tests ->
            Stream.concat(
                    tests.stream().boxed().sorted(order).limit(NAMED_TESTS),
                    tests.stream().filter(linked::get).boxed())
                .map(
                    test ->
                        shown.computeIfAbsent(
                            test,
                            _ -> new Observations(new LinkedHashSet<>(), new LinkedHashSet<>())));
    rows.forEach((row, tests) -> chosen.apply(tests).forEach(each -> each.rows().add(row)));
    labels.forEach(
        (label, tests) -> chosen.apply(tests).forEach(each -> each.selections().add(label)));
    List<String> names = List.copyOf(passed.keySet());
    return new ExistingCoverage(
        shown.entrySet().stream()
            .map(each -> new ExistingCoverage.Test(names.get(each.getKey()), each.getValue()))
            .toList());
  }

  /** Changes whenever a result that was made from the measurement would. */
  public String fingerprint() {
    return new ContentHash()
        .add(List.copyOf(passed.keySet()))
        .add(files + (linked.isEmpty() ? "" : linked.toString()))
        .toString();
  }

  public ExistingTestRun run(boolean onlyMeasured) {
    return new ExistingTestRun(
        passed.size(),
        List.copyOf(failed),
        neverPassed(skipped),
        neverPassed(disabled),
        unmeasured.entrySet().stream()
            .map(each -> new ExistingTestRun.Problem(each.getKey(), each.getValue()))
            .toList(),
        onlyMeasured);
  }

  /** A test that one configuration leaves out may pass in another. */
  private int neverPassed(Set<String> tests) {
    return (int) tests.stream().filter(each -> !passed.containsKey(each)).count();
  }
}
