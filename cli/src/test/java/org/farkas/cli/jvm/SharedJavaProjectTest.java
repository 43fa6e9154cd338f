package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.cli.fixtures.SharedProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** One Java project with the common constructs, which every gate generates and uses. */
@InTier(Tier.FAST)
class SharedJavaProjectTest extends SharedProjectFixture {
  SharedJavaProjectTest() {
    super("java");
  }

  @Override
  public String suite(String name) throws IOException {
    return text("farkas-out/shop.%s/tests/shop/%sTest.java".formatted(name, name));
  }

  /** The numbers of tests that pass and fail under JUnit's own launcher. */
  private List<Long> underJunit(String name) throws Exception {
    String path = "shop/" + name;
    Path classes =
        JavaFixture.compiled(
            folder,
            17,
            Map.of(path + ".java", text(path + ".java"), path + "Test.java", suite(name)));
    return JavaFixture.underJunit("shop." + name, classes, Map.of());
  }

  @Test
  void everyTargetIsInTheSuiteOrProved() throws IOException {
    assertThat(gaps("shop.Till")).isEmpty();
    assertThat(gaps("shop.Prices")).containsExactly("(people & 3) > 3 true infeasible");
  }

  @Test
  void publicCallsBringAnObjectIntoItsStateAndAnInterfaceGetsAFake() throws IOException {
    assertThat(suite("Till")).contains("Till.Bank ", "till.add(", "\"paid\"", "\"declined\"");
  }

  @Test
  void aDeliberateExceptionIsExpected() throws IOException {
    assertThat(suite("Till")).contains("IllegalArgumentException.class");
  }

  @Test
  void enumsAndCollectionsAreInputs() throws IOException {
    assertThat(suite("Prices")).contains("Size.SMALL", "Size.LARGE", "\"SPRING\"");
  }

  @Test
  void testsRestoreStaticState() throws IOException {
    assertThat(suite("Prices")).contains("field(\"shop.Prices\", \"calls\")");
  }

  @Test
  void aFaultIsAFindingAndNoExpectation() throws IOException {
    assertThat(findings()).anyMatch(message -> message.contains("by zero"));
    assertThat(suite("Prices")).doesNotContain("ArithmeticException");
  }

  @Test
  void theSuitesPassUnderJunit() throws Exception {
    for (String name : List.of("Till", "Prices")) {
      List<Long> counts = underJunit(name);
      assertThat(counts.getFirst()).as(name).isGreaterThan(3);
      assertThat(counts.getLast()).as(name).isZero();
    }
  }

  @Test
  void aStrengthenedSuiteNoticesAMovedBoundary() throws Exception {
    edit("shop/Till.java", "cents <= 0", "cents < 0");
    assertThat(underJunit("Till").getLast()).isPositive();
  }

  @Test
  void replayRunsTheStoredTests() {
    assertThat(onOutput("replay")).as(said()).isZero();
    assertThat(said()).contains("shop.Till", "shop.Prices", "all unchanged");
  }

  @Test
  void generateReportsChangedBehaviour() throws IOException {
    String before = suite("Prices");
    edit("shop/Prices.java", "45", "46");

    assertThat(run()).as(said()).isOne();
    assertThat(said()).contains("Changed behaviour", "--accept");
    assertThat(suite("Prices")).isEqualTo(before);
  }

  @Test
  void theProofIsConfirmedAndAForgedOneIsNot() throws IOException {
    assertThat(onOutput("certify")).as(said()).isZero();
    assertThat(said()).contains("1 of 1 certificate confirmed");

    CertifyFixture.forge(certificate(), CertifyFixture::turn);
    assertThat(onOutput("certify")).as(said()).isOne();
    assertThat(said()).contains("model of the method reaches it");
  }
}
