package org.farkas.job.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.farkas.job.options.Settings;
import org.junit.jupiter.api.Test;

/** What the builds of a project leave of its total budget. */
class ProjectOptionsTest {
  private final List<String> notes = new ArrayList<>();

  private static ProjectOptions threeMinutes(boolean deterministic) {
    return new ProjectOptions(
        Path.of("out"),
        "mcdc",
        OptionalLong.of(180_000),
        180_000,
        2,
        deterministic,
        SuitePolicy.of(Settings.NONE),
        false,
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  private long left(long fixedMillis, boolean deterministic) {
    return threeMinutes(deterministic).after(fixedMillis, notes::add).totalMillis().orElseThrow();
  }

  @Test
  void theTasksOfACampaignShareWhatTheLibrarySearchLeaves() {
    assertThat(threeMinutes(false).weightOfAskedTime(100)).isEqualTo(100);
    assertThat(threeMinutes(false).without(90_000, false).weightOfAskedTime(100)).isEqualTo(200);
    assertThat(threeMinutes(true).without(90_000, false).weightOfAskedTime(100)).isEqualTo(100);
  }

  @Test
  void aBuildCountsUnlessWorkIsCounted() {
    assertThat(left(110_000, false)).isEqualTo(70_000);
    assertThat(left(110_000, true)).isEqualTo(180_000);
    assertThat(notes).isEmpty();
  }

  @Test
  void aBuildThatUsesUpTheBudgetLeavesAThirdAndAWarning() {
    assertThat(left(200_000, false)).isEqualTo(60_000);
    assertThat(notes).singleElement().asString().contains("so the run will take");
  }
}
