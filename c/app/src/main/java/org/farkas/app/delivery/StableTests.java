package org.farkas.app.delivery;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.farkas.base.DebugLog;
import org.farkas.replay.trial.Influence;
import org.farkas.replay.trial.VariedRuns;
import org.farkas.replay.trial.VariedTrial;
import org.farkas.replay.trial.VariedTrial.Build;
import org.jspecify.annotations.NullMarked;

/**
 * Makes tests independent of the machine, the day and line numbers, in any language and kind of
 * suite. A test that fails in a {@link VariedTrial} loses the checks that fail there. A test whose
 * path varies is left out, because its coverage would hold only here and now.
 *
 * @param <T> a test with its expected values
 */
@NullMarked
public final class StableTests<T> {
  /** The values of a larger test are tried in groups. */
  private static final int MAX_VARIANTS = 32;

  private final VariedTrial trial;
  private final Function<List<T>, String> printer;
  private final BiFunction<T, Predicate<Object>, T> hider;

  /**
   * What becomes of a test.
   *
   * @param test empty if it is left out
   * @param causes what its path or some of its values depend on
   * @param sampled what it asks for, of which only samples were tried
   */
  public record Verdict<T>(Optional<T> test, Set<Influence> causes, Set<Influence> sampled) {
    public boolean isChange() {
      return !causes.isEmpty() || !sampled.isEmpty();
    }

    /** What a reader of the delivered test should know. */
    public List<String> comments() {
      List<String> comments = new ArrayList<>();
      if (!causes.isEmpty()) {
        comments.add(reason());
      }
      if (!sampled.isEmpty()) {
        comments.add(
            "assumes that samples of %s have shown every outcome"
                .formatted(Influence.inWords(sampled)));
      }
      return comments;
    }

    /** Says what the test has lost, and why. */
    public String reason() {
      return (test.isEmpty()
              ? "its path depends on %s"
              : "values that depend on %s are not compared")
          .formatted(Influence.inWords(causes));
    }
  }

  /** What is done about a test that fails. Each step follows if the one before was not enough. */
  private enum Repair {
    /** Hides each value that fails as the only check. */
    ONE_AT_A_TIME,
    /** Hides a value without which the test passes. That finds one which needs other checks. */
    ALL_BUT_ONE,
    HIDE_ALL,
    LEAVE_OUT
  }

  private final class Candidate {
    final T original;
    final Set<Object> hidden = new HashSet<>();
    final Set<Influence> causes = EnumSet.noneOf(Influence.class);
    final Set<Influence> sampled = EnumSet.noneOf(Influence.class);
    boolean leftOut;

    /**
     * Whether it fails in the usual build even without checks. The ordinary trial deals with it.
     */
    boolean broken;

    Candidate(T original) {
      this.original = original;
    }

    T without(Predicate<Object> more) {
      return hider.apply(original, value -> hidden.contains(value) || more.test(value));
    }

    /** The values that it still compares. */
    List<Set<Object>> groups() {
      Set<Object> values = new LinkedHashSet<>();
      T _ =
          without(
              value -> {
                values.add(value);
                return false;
              });
      List<Object> all = List.copyOf(values);
      int size = Math.max(1, Math.ceilDiv(all.size(), MAX_VARIANTS));
      return IntStream.range(0, Math.ceilDiv(all.size(), size))
          .mapToObj(i -> Set.copyOf(all.subList(i * size, Math.min(all.size(), (i + 1) * size))))
          .toList();
    }

    Verdict<T> verdict() {
      if (broken) {
        return new Verdict<>(Optional.of(original), Set.of(), Set.of());
      }
      Optional<T> left = Optional.of(causes.isEmpty() ? original : without(_ -> false));
      return new Verdict<>(left.filter(_ -> !leftOut), causes, sampled);
    }
  }

  /**
   * Prepares the trials of one suite.
   *
   * @param printer gives the plain program of some tests, of which several may have one origin
   * @param hider gives a test without some of its expected values. It offers the predicate a key
   *     for each value, and equal keys in each call.
   */
  public StableTests(
      VariedTrial trial,
      Function<List<T>, String> printer,
      BiFunction<T, Predicate<Object>, T> hider) {
    this.trial = trial;
    this.printer = printer;
    this.hider = hider;
  }

  /** The verdicts in the order of the tests; empty if their program does not build or run. */
  public Optional<List<Verdict<T>>> of(List<T> tests) {
    List<Candidate> all = tests.stream().map(Candidate::new).toList();
    for (Repair repair : trial.isNeedless() ? List.<Repair>of() : List.of(Repair.values())) {
      List<Candidate> tried = all.stream().filter(it -> !it.leftOut && !it.broken).toList();
      if (tried.isEmpty()) {
        break;
      }
      Optional<VariedRuns> runs =
          run(tried.stream().map(it -> it.without(_ -> false)).toList(), Build.SHIFTED);
      if (runs.isEmpty() && repair == Repair.ONE_AT_A_TIME) {
        return Optional.empty();
      }
      List<Candidate> failing = new ArrayList<>();
      List<Candidate> suspects = new ArrayList<>();
      for (int i = 0; i < tried.size(); i++) {
        Candidate each = tried.get(i);
        Set<Influence> causes = runs.isEmpty() ? Set.copyOf(each.causes) : causes(runs.get(), i);
        each.causes.addAll(causes);
        if (runs.isPresent()) {
          runs.get().askedBy(i).stream().filter(Influence::isSampled).forEach(each.sampled::add);
        }
        if (!causes.isEmpty()) {
          failing.add(each);
        }
        if (repair == Repair.ONE_AT_A_TIME && (!causes.isEmpty() || mayBranch(runs.get(), i))) {
          suspects.add(each);
        }
      }
      comparePaths(suspects);
      failing.removeIf(it -> it.leftOut || it.broken);
      if (failing.isEmpty()) {
        break;
      }
      apply(repair, failing);
    }
    return Optional.of(all.stream().map(Candidate::verdict).toList());
  }

  private Optional<VariedRuns> run(List<T> tests, Build build) {
    DebugLog.log("varied trial of %d tests: %s", tests.size(), build);
    return trial.run(printer.apply(tests), tests.size(), build);
  }

  /** The influences that can explain the failure of a test; none if it passes. */
  private Set<Influence> causes(VariedRuns runs, int test) {
    if (!runs.failsUnvaried(test)) {
      return runs.failing(test);
    }
    return runs.askedBy(test).isEmpty() ? trial.ofBuild() : runs.askedBy(test);
  }

  /** Whether a test that passes may still take another path. Code seldom branches on a line. */
  private boolean mayBranch(VariedRuns runs, int test) {
    return !runs.askedBy(test).isEmpty() || trial.ofBuild().contains(Influence.BUILD_DATE);
  }

  /** Runs tests without their checks, and leaves out those that then fail or reach other code. */
  private void comparePaths(List<Candidate> suspects) {
    List<T> bare = suspects.stream().map(it -> it.without(_ -> true)).toList();
    Optional<VariedRuns> usual = bare.isEmpty() ? Optional.empty() : run(bare, Build.TRACED);
    if (usual.isEmpty()) {
      return;
    }
    VariedRuns runs = usual.get();
    Optional<VariedRuns> shifted =
        trial.ofBuild().isEmpty() ? Optional.empty() : run(bare, Build.SHIFTED_AND_TRACED);
    for (int i = 0; i < suspects.size(); i++) {
      Candidate each = suspects.get(i);
      if (runs.failsUnvaried(i) && runs.askedBy(i).isEmpty()) {
        each.broken = true;
        continue;
      }
      Set<Influence> causes = EnumSet.noneOf(Influence.class);
      causes.addAll(causes(runs, i));
      causes.addAll(runs.changingPath(i));
      if (causes.isEmpty()
          && shifted.isPresent()
          && (shifted.get().failsUnvaried(i) || !runs.hasSamePath(i, shifted.get()))) {
        causes.addAll(trial.ofBuild());
      }
      if (!causes.isEmpty()) {
        each.leftOut = true;
        each.causes.clear();
        each.causes.addAll(causes);
      }
    }
  }

  private void apply(Repair repair, List<Candidate> failing) {
    switch (repair) {
      case ONE_AT_A_TIME, ALL_BUT_ONE -> hideFailingValues(failing, repair == Repair.ONE_AT_A_TIME);
      case HIDE_ALL -> failing.forEach(it -> it.groups().forEach(it.hidden::addAll));
      case LEAVE_OUT -> failing.forEach(it -> it.leftOut = true);
    }
  }

  /** Tries one variant for each group of values: with only that group, or with all the others. */
  private void hideFailingValues(List<Candidate> failing, boolean alone) {
    List<List<Set<Object>>> groups = failing.stream().map(Candidate::groups).toList();
    List<T> variants = new ArrayList<>();
    for (int i = 0; i < failing.size(); i++) {
      for (Set<Object> group : groups.get(i)) {
        variants.add(failing.get(i).without(value -> group.contains(value) != alone));
      }
    }
    Optional<VariedRuns> runs =
        variants.isEmpty() ? Optional.empty() : run(variants, Build.SHIFTED);
    int variant = 0;
    for (int i = 0; i < failing.size() && runs.isPresent(); i++) {
      Set<Object> found = new HashSet<>();
      for (Set<Object> group : groups.get(i)) {
        if (causes(runs.get(), variant++).isEmpty() != alone) {
          if (!alone) {
            found.clear(); // an earlier group, such as a size, only guards this one
          }
          found.addAll(group);
        }
      }
      failing.get(i).hidden.addAll(found);
    }
  }
}
