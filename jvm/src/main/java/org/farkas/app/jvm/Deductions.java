package org.farkas.app.jvm;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.jvm.trial.Suite;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/**
 * What the final trial and the installation take from the result of a class.
 *
 * @param dropped the tests that leave the suite
 * @param uncounted by name, why tests earn no coverage; it includes the dropped ones
 * @param unconfirmed the goals that the final trial does not cover
 * @param reasons by goal, why it is open; each run of the class adds those that it knows
 */
@NullMarked
record Deductions(
    Set<String> dropped,
    Map<String, String> uncounted,
    BitSet unconfirmed,
    Map<Integer, OpenReason> reasons) {
  Deductions() {
    this(new HashSet<>(), new HashMap<>(), new BitSet(), new HashMap<>());
  }

  /** Whether the suite by itself would give another result. */
  boolean outlastTheSuite() {
    return !unconfirmed.isEmpty() || !dropped.containsAll(uncounted.keySet());
  }

  /** The tests and goals that count. The other goals get their reasons. */
  Suite applyTo(Suite suite) {

    List<Suite.Test> tests = new ArrayList<>();
    for (Suite.Test test : suite.tests()) {
      String why = test.showsFault() ? null : uncounted.get(test.method());
      if (why != null) {
        test.covered().stream()
            .forEach(goal -> explain(goal, why, dropped.contains(test.method())));
      } else {
        BitSet covered = (BitSet) test.covered().clone();
        covered.andNot(unconfirmed);
        tests.add(
            new Suite.Test(
                test.className(), test.method(), test.result(), covered, test.onProjectJdk()));
      }
    }
    unconfirmed.stream()
        .forEach(goal -> explain(goal, "misses it when all suites run together", false));
    return new Suite(suite.sources(), suite.problems(), tests);
  }

  private void explain(int goal, String why, boolean lost) {
    reasons.putIfAbsent(goal, new OpenReason.Uncounted("its test " + why, lost));
  }
}
