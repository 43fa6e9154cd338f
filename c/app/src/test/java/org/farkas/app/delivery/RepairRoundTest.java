package org.farkas.app.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.farkas.emit.request.EmittedFile;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RepairRoundTest {
  private static final Attempt PASSED =
      new Attempt.Passed(List.of(new EmittedFile(EmittedFile.Kind.TESTS, "test.c", "", List.of())));

  @Test
  void aSuiteWithoutTestsIsNotTried() {
    assertThat(RepairRound.repeat(() -> false, () -> RepairRound.last(PASSED)))
        .isEqualTo(new Attempt.Passed(List.of()));
  }

  @Test
  void eachRoundAppliesOnlyTheFirstRepairThatChangesTheSuite() {
    Set<String> repaired = new LinkedHashSet<>();
    List<String> seen = new ArrayList<>();
    Attempt result =
        RepairRound.repeat(
            () -> true,
            () -> {
              seen.add(String.join("", repaired));
              return new RepairRound(
                  List.of(() -> repaired.add("a"), () -> repaired.add("b")), () -> PASSED);
            });
    assertThat(seen).containsExactly("", "a", "ab");
    assertThat(result).isEqualTo(PASSED);
  }
}
