package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.testing.Tools;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The direct C++ tests of ba59f508 may make more than two calls before their function. See
 * compatibility/README.md.
 */
@NullMarked
@WithoutLibrarySearch
class LongCppTestsCompatibilityTest extends ProjectFixture {
  private static final String SUITE = "farkas-out/tests/test_safe.cpp";
  private static final String CERTIFICATE =
      "farkas-out/modules/safe/Safe_noise/certificates/state-exhaustion-1.json";

  private static final String SIX_CALLS = "TEST(Safe_noise, returns_70_after_knock)";
  private static final String THREE_CALLS = "TEST(Safe_open, returns_20_when_armed_returns_true)";

  @BeforeEach
  void copy() throws Exception {
    StoredFiles.copy(Path.of("src/test/resources/compatibility/ba59f508-sequences"), root());
    Tools.require(shell("pkg-config --exists gmock") == 0, "gMock");
    assertThat(text(SUITE)).contains(SIX_CALLS, THREE_CALLS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theyStayRunAndCount(boolean freshClone) throws Exception {
    if (freshClone) {
      assertThat(shell("git init -q && git clean -qdfX")).isZero();
      assertThat(output().resolve("modules")).doesNotExist();
    }
    String suite = text(SUITE);

    assertThat(check()).as(said()).isZero();
    assertThat(said()).contains("reached 100.00 %: met");
    assertThat(run("--budget=1s")).as(said()).isZero();

    assertThat(said()).contains("reached 100.00 %: met").doesNotContain("warning");
    assertThat(text(SUITE)).isEqualTo(suite);
    assertThat(project().at("/targets/covered").asInt()).isEqualTo(17);
    assertThat(certify()).as(said()).isZero();
    assertThat(said()).contains("1 of 1 certificate confirmed");
  }

  @Test
  void theStoredCertificateIsConfirmedUnlessItWasEdited() throws IOException {
    assertThat(certify()).as(said()).isZero();
    assertThat(said()).contains("1 of 1 certificate confirmed");

    edit(CERTIFICATE, "this is NULL", "this is null");

    assertThat(certify()).as(said()).isNotZero();
    assertThat(said()).contains("it was edited");
  }

  @Test
  void oneThatFailsCountsAgainWithItsValueCorrected() throws IOException {
    edit("safe.cpp", "return 70", "return 71");
    assertThat(check()).as(said()).isOne();
    assertThat(said()).contains("returns_70_after_knock");

    edit(SUITE, "noise(), 70", "noise(), 71");

    assertThat(run("--budget=1s")).as(said()).isZero();
    assertThat(said()).contains("reached 100.00 %: met");
    assertThat(text(SUITE)).contains(SIX_CALLS);
  }

  @Test
  void acceptDeletesOneThatFailsAndItsTargetsStayOpen() throws IOException {
    edit("safe.cpp", "return 70", "return 71");

    assertThat(run("--budget=1s", "--accept")).as(said()).isOne();

    assertThat(said()).contains("not met", "--library", "--private-access");
    assertThat(text(SUITE)).contains(THREE_CALLS).doesNotContain(SIX_CALLS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--private-access", "--library=on"})
  void acceptReplacesOneThatFailsIfAnotherKindOfTestIsAllowed(String option) throws IOException {
    edit("safe.cpp", "return 70", "return 71");

    assertThat(run("--budget=2s", "--accept", option)).as(said()).isZero();

    assertThat(said()).contains("reached 100.00 %: met");
    assertThat(text(SUITE)).contains(THREE_CALLS).doesNotContain(SIX_CALLS);
    assertThat(check()).as(said()).isZero();
  }

  private int certify() {
    return farkas("certify", output().toString());
  }
}
