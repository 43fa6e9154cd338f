package org.farkas.app.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RepairRoundTest {
  @Test
  void aSuiteWithoutTestsIsNotTried() {
    assertThat(
            RepairRound.repeat(
                () -> false, "none", () -> RepairRound.last(new Attempt.Passed<>("tried"))))
        .isEqualTo(new Attempt.Passed<>("none"));
  }

  @Test
  void eachRoundAppliesOnlyTheFirstRepairThatChangesTheSuite() {
    Set<String> repaired = new LinkedHashSet<>();
    List<String> seen = new ArrayList<>();
    Attempt<String> result =
        RepairRound.repeat(
            () -> true,
            "none",
            () -> {
              seen.add(String.join("", repaired));
              return new RepairRound<>(
                  List.of(() -> repaired.add("a"), () -> repaired.add("b")),
                  () -> new Attempt.Passed<>("done"));
            });
    assertThat(seen).containsExactly("", "a", "ab");
    assertThat(result).isEqualTo(new Attempt.Passed<>("done"));
  }
}
