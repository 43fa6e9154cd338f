package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.cli.fixtures.SharedProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** One C++ project with the common constructs, which every gate generates and uses. */
@InTier(Tier.FAST)
@WithoutLibrarySearch
class SharedCppProjectTest extends SharedProjectFixture {
  private static final String MAKE = "make -C farkas-out/tests test";

  SharedCppProjectTest() {
    super("cpp");
  }

  @BeforeAll
  static void theDefaultFrameworkIsInstalled() {
    Tools.require(Files.exists(Path.of("/usr/include/gmock/gmock.h")), "GoogleMock");
  }

  @Override
  public String suite(String module) throws IOException {
    return text("farkas-out/tests/test_" + module + ".cpp").replaceAll("\\s+", " ");
  }

  @Test
  void everyTargetIsInTheSuiteOrProved() throws IOException {
    assertThat(gaps("modules/pump")).isEmpty();
    assertThat(gaps("modules/values")).isEmpty();
    assertThat(gaps("modules/share")).containsExactly("parts > 300 true infeasible");
  }

  @Test
  void publicCallsBringAnObjectIntoItsState() throws IOException {
    assertThat(suite("pump")).contains("plant::Pump object(", "object.arm();", "object.step(");
  }

  @Test
  void anInterfaceGetsAMockAndAFunctionWithoutSourceAStub() throws IOException {
    assertThat(suite("pump")).contains("NiceMock<MockSensor>", "alarm_stub, 3)");
    assertThat(output().resolve("tests/test_pump.h"))
        .content()
        .contains("struct MockSensor : plant::Sensor");
  }

  @Test
  void exceptionsAreExpectedAndHandlersReached() throws IOException {
    assertThat(suite("pump")).contains("std::invalid_argument, \"limit\");");
    assertThat(suite("values")).contains("EXPECT_EQ(guarded(77), 1);");
  }

  @Test
  void libraryTypesAreInputsAndResults() throws IOException {
    assertThat(suite("values")).contains("std::string word = \"go\";", "has_value()", "4711");
  }

  @Test
  void aTemplateHasTargets() throws IOException {
    assertThat(result(output(), "modules/values").get("items").findValuesAsText("text"))
        .contains("a < b");
  }

  @Test
  void aFaultIsAFinding() throws IOException {
    assertThat(findings()).anyMatch(message -> message.contains("by zero"));
  }

  @Test
  void theSuitesPassAndFailAfterAChange() throws Exception {
    assertThat(shell(MAKE)).isZero();

    edit("pump.cpp", "alarm(3)", "alarm(4)");
    assertThat(shell(MAKE)).isNotZero();
    assertThat(folder.resolve("shell.txt")).content().contains("[  FAILED  ] plant_Pump_step");
  }

  @Test
  @InTier(Tier.GATE)
  void replayRunsTheStoredTests() {
    assertThat(onOutput("replay")).as(said()).isZero();
    assertThat(said()).contains("all unchanged");
  }

  @Test
  @InTier(Tier.GATE)
  void generateReportsChangedBehaviour() throws IOException {
    String before = suite("pump");
    edit("pump.cpp", "return 20", "return 21");

    assertThat(run()).as(said()).isOne();
    assertThat(said()).contains("Changed behaviour", "--accept");
    assertThat(suite("pump")).isEqualTo(before);
  }

  @Test
  void theProofIsConfirmedAndAForgedOneIsNot() throws IOException {
    assertThat(onOutput("certify")).as(said()).isZero();
    assertThat(said()).contains("1 of 1 certificate confirmed");

    CertifyFixture.forge(certificate(), CertifyFixture::turn);
    assertThat(onOutput("certify")).as(said()).isOne();
    assertThat(said()).contains("intervals-1: not confirmed", "`parts > 300` false");
  }

  @Test
  void explainShowsTheTestsOfALine() {
    assertThat(onOutput("explain", "pump.cpp:17", "--no-certify")).as(said()).isZero();
    assertThat(said()).contains("covered  `sensor.read() > limit_` true", "Pump_step");
  }
}
