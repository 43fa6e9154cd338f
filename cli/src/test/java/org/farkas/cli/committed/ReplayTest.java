package org.farkas.cli.committed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** {@code farkas replay} is the run of {@code check}, compared with the stored results. */
class ReplayTest extends ProjectFixture {
  private static final String DEVICE =
      """
      volatile unsigned status;
      int changes(void) {
        unsigned first = status, second = status;
        if (first != second) return 41;
        return 0;
      }
      """;

  private int replay(String folder) {
    return farkas("replay", output().resolve(folder).toString());
  }

  @Test
  void lostCoverageFailsEveryReplayOfItsCodeAndNoFileChanges() throws Exception {
    file("a.c", "int a(int x) { if (x == 5) return 0; return 0; }\nint c(int x) { return x; }\n");
    file("b.c", "int b(int x) { return x > 3 ? 1 : 2; }\n");
    assertThat(run("--library=off", "--strengthen=off", "--strict-checks=off")).as(said()).isZero();
    assertThat(shell("cp -r farkas-out ../before")).isZero();
    edit("a.c", "x == 5", "x == 77777");
    file("new.c", "this is no C\n");

    assertThat(replay("")).as(said()).isOne();
    assertThat(said())
        .contains(
            "test_a.c: 3 tests run, with the same results",
            "`x == 77777` true not covered, but was before",
            "test_b.c: 2 tests run, all unchanged; 3 of 3 targets covered (mcdc)")
        .doesNotContain("new.c");
    assertThat(replay("modules/a/a")).as(said()).isOne();
    assertThat(replay("modules/a/c")).as(said()).isZero();
    assertThat(replay("modules/b")).as(said()).isZero();
    assertThat(said()).doesNotContain("test_a.c");
    assertThat(replay("modules/b/missing")).isEqualTo(2);
    assertThat(shell("diff -r farkas-out ../before && ! ls -d farkas[0-9]*")).isZero();

    edit("b.c", "return", "retrun");
    assertThat(replay("modules/b")).as(said()).isOne();
  }

  @Test
  void testsWithVolatileReadsAreComparedInAFreshCloneUntilTheChangeIsAccepted() throws Exception {
    file("device.c", DEVICE);
    assertThat(run("--library=off", "--strengthen=off", "--volatile-reads=2")).as(said()).isZero();
    assertThat(shell("rm -r farkas-out/modules farkas-out/project.json")).isZero();
    assertThat(replay("")).as(said()).isZero();
    assertThat(said()).contains("2 tests run, all unchanged; 3 of 3 targets covered");

    edit("device.c", "41", "42");
    assertChanged(replay(""));
    assertThat(said()).contains("2 tests run, 1 changed");
    assertChanged(check());
    assertChanged(run());
    assertThat(run("--accept")).as(said()).isZero();
    assertThat(text("farkas-out/scenarios/device.jsonl")).contains("\"returned value\":\"42\"");
    assertThat(replay("")).as(said()).isZero();
  }

  @Test
  void aRecordWithoutTheResultsOfVolatileReadsExpectsTheCachedOnes() throws Exception {
    file("device.c", DEVICE);
    assertThat(run("--library=off", "--strengthen=off", "--volatile-reads=2")).as(said()).isZero();
    assertThat(shell("sed -i '/^{\"expected\"/d' farkas-out/scenarios/device.jsonl")).isZero();

    edit("device.c", "41", "42");
    assertChanged(check());
    assertChanged(replay(""));
  }

  @Test
  void librarySuitesLinkedFilesAndGeneratedHeadersNeedNothingMore() throws IOException {
    file(
        "CMakeLists.txt",
        """
        cmake_minimum_required(VERSION 3.16)
        project(box C)
        file(WRITE ${CMAKE_BINARY_DIR}/limit.h "#define LIMIT 9\\n")
        add_library(box box.c clamp.c)
        target_include_directories(box PRIVATE ${CMAKE_BINARY_DIR})
        """);
    file("box.h", "int clamp(int x);\nint box_size(int x);\n");
    file("clamp.c", "#include \"limit.h\"\nint clamp(int x) { return x > LIMIT ? LIMIT : x; }\n");
    file("box.c", "#include \"box.h\"\nint box_size(int x) { return clamp(x) == 4 ? 70 : 1; }\n");
    Tools.require("cmake");
    // A file that library tests cover gets a suite only before them.
    assertThat(run("--library=off", "--strengthen=off", "--callees=real")).as(said()).isZero();
    assertThat(run("--library=on", "--strengthen=off", "--callees=real")).as(said()).isZero();

    assertThat(replay("")).as(said()).isZero();
    assertThat(said()).contains("test_box_library.c: ", "test_box.c: ");
    edit("box.c", "70", "71");
    assertThat(replay("")).as(said()).isOne();
    assertThat(said()).contains("expected 70");
  }

  private void assertChanged(int code) {
    assertThat(code).as(said()).isOne();
    assertThat(said()).contains("reads_changes_", "returned value is 42, expected 41");
  }
}
