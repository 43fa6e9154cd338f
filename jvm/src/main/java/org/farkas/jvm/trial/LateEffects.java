package org.farkas.jvm.trial;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.SideEffect;
import org.farkas.jvm.run.ChildJvm;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the tests that pass, but have an effect outside their own run: in a static initialiser, or
 * at the end of the process.
 */
@NullMarked
final class LateEffects {
  private LateEffects() {}

  /**
   * Replaces the results of such tests with failures. If the suite has any such effect, each test
   * runs again by itself, with freshly loaded classes.
   *
   * @param jvm has just run all the tests
   * @param budget after it, the remaining tests fail without a run
   */
  static void failCauses(
      Map<Messages.RunTest, List<Messages.Result>> results, ChildJvm jvm, Budget budget) {
    List<Messages.Result> all = results.values().stream().flatMap(List::stream).toList();
    Optional<SideEffect> ofSuite = effectOf(all, jvm);
    // A test that has failed may be the cause, and the others get another trial without it.
    if (ofSuite.isEmpty() || all.stream().anyMatch(it -> it.end() != Messages.End.RETURNED)) {
      return;
    }
    jvm.restart();
    boolean found = false;
    for (Map.Entry<Messages.RunTest, List<Messages.Result>> each : results.entrySet()) {
      Optional<SideEffect> effect =
          budget.over() ? ofSuite : effectOf(List.of(jvm.run(each.getKey())), jvm);
      if (effect.isPresent()) {
        found = true;
        each.setValue(failure(effect.get()));
        jvm.restart();
      } else {
        jvm.reload();
      }
    }
    if (!found) {
      results.replaceAll((_, _) -> failure(ofSuite.get()));
    }
  }

  private static Optional<SideEffect> effectOf(List<Messages.Result> runs, ChildJvm jvm) {
    return Stream.concat(
            runs.stream().flatMap(it -> it.toleratedEffects().stream()),
            jvm.endSuite(JunitTrial.FUEL).stream())
        .filter(SideEffect::isAvoidable)
        .findFirst();
  }

  private static List<Messages.Result> failure(SideEffect effect) {
    return List.of(
        Messages.Result.lost(Messages.End.STOPPED, effect.action() + " in " + effect.actor()));
  }
}
