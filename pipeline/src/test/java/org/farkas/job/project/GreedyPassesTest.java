package org.farkas.job.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

/** The order and the lengths of passes under a total budget, in counted work. */
class GreedyPassesTest {
  private final List<String> order = new ArrayList<>();
  private final Set<Target> covered = new HashSet<>();

  /** Uses all the time that it gets, and covers only its own targets. */
  private final class Method implements GreedyPasses.Unit {
    final String name;
    final List<Target> open;
    final List<Long> lengths = new ArrayList<>();

    Method(String name, List<Target> ofHelpers) {
      this.name = name;
      this.open = new ArrayList<>(ofHelpers);
      open.addAll(targets(name, 1));
    }

    @Override
    public List<Target> wantedTargets() {
      return List.copyOf(open);
    }

    @Override
    public boolean isCoveredByOthers(Target target) {
      return covered.contains(target);
    }

    @Override
    public boolean owns(Target target) {
      return target.function().equals(name);
    }

    @Override
    public boolean isInMainFile() {
      return !name.startsWith("inline");
    }

    @Override
    public int wanted() {
      return open.size();
    }

    @Override
    public boolean untried() {
      return lengths.isEmpty();
    }

    @Override
    public int passes() {
      return lengths.size();
    }

    @Override
    public boolean progressed() {
      return lengths.size() == 1;
    }

    @Override
    public OptionalLong fixedMillis() {
      return OptionalLong.empty();
    }

    @Override
    public void search(Budget budget) {
      order.add(name);
      open.removeIf(this::owns);
      lengths.add(budget.remainingMillis());
      budget.spend(budget.remainingMillis() * 1_000_000);
    }
  }

  private static List<Target> targets(String function, int count) {
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                new Target(
                    function + i,
                    Target.Kind.DECISION,
                    SourceSpan.UNKNOWN,
                    "",
                    "true",
                    new Label.DecisionOutcome(i, true),
                    function))
        .toList();
  }

  private static long run(List<Method> methods, long millis, long spareMillis) {
    ProjectOptions options =
        new ProjectOptions(
            Path.of("out"),
            "branch",
            OptionalLong.of(millis),
            1,
            true,
            false,
            false,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty());
    SearchTime time = new SearchTime(options, CountedWork.budget(1_000_000), 1);
    return GreedyPasses.run(methods, time, millis, spareMillis);
  }

  @Test
  void functionsWithManyTargetsGoFirstAndThoseThatOthersCoverGoLast() {
    covered.addAll(targets("called", 1));
    run(
        List.of(
            new Method("called", List.of()),
            new Method("inlineGetter", List.of()),
            new Method("getter", List.of()),
            new Method("parse", targets("helper", 200))),
        60_000,
        0);

    assertThat(order.stream().distinct())
        .containsExactly("parse", "getter", "inlineGetter", "called");
  }

  @Test
  void callersOfTheSameHardTargetsLeaveTimeForEachOther() {
    List<Method> callers =
        IntStream.range(0, 100).mapToObj(i -> new Method("f" + i, targets("helper", 200))).toList();
    long left = run(callers, 90_000, 0);

    List<Long> first = callers.stream().map(each -> each.lengths.getFirst()).sorted().toList();
    assertThat(first.getLast()).isGreaterThan(10 * first.getFirst());
    assertThat(left).isBetween(-400L, 9_000L);
  }

  @Test
  void spareTimeGoesToFirstPassesAndNotToRepetitions() {
    List<Method> methods =
        Stream.of("a", "b", "c", "d", "e").map(it -> new Method(it, targets("helper", 1))).toList();
    run(methods, 200, 10_000);

    assertThat(order).containsExactlyInAnyOrder("a", "b", "c", "d", "e");
  }
}
