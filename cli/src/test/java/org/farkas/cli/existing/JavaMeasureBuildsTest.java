package org.farkas.cli.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** Maven and Gradle run a project's own tests, in each framework, for {@code farkas measure}. */
class JavaMeasureBuildsTest extends JavaMeasureFixture {
  private static final String JUNIT4 = "junit:junit:4.13.2";
  private static final String JUPITER = "org.junit.jupiter:junit-jupiter:5.14.5";
  private static final String TESTNG = "org.testng:testng:7.10.2";

  /** Its check fails if JaCoCo's own agent sees the classes with Farkas's probes. */
  private static final String OWN_JACOCO =
      """
      <plugin><groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId>
        <version>0.8.13</version>
        <executions><execution><goals><goal>prepare-agent</goal></goals></execution>
          <execution><id>check</id><phase>test</phase><goals><goal>check</goal></goals>
            <configuration><rules><rule><limits><limit><minimum>0.1</minimum></limit></limits>
            </rule></rules></configuration></execution></executions></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><configuration>
        <argLine>@{argLine} -Dmode=strict</argLine>
        <forkCount>2</forkCount><reuseForks>false</reuseForks></configuration></plugin>
      """;

  private void pom(String module, String library, String content, String plugins)
      throws IOException {
    file(
        module + "/pom.xml",
        """
        <project><modelVersion>4.0.0</modelVersion>
          <groupId>g</groupId><artifactId>%s</artifactId><version>1</version>
          <properties><maven.compiler.release>17</maven.compiler.release></properties>
          <dependencies>%s<dependency><scope>test</scope>%s</dependency></dependencies>
          <build><pluginManagement><plugins>
            <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
            <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.6</version></plugin>
          </plugins></pluginManagement><plugins>%s</plugins></build>
        </project>
        """
            .formatted(
                module.equals(".") ? "top" : module,
                content,
                library.replaceFirst(
                    "(.*):(.*):(.*)",
                    "<groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>"),
                plugins));
  }

  /** A module for each framework. Each has tests that fail, and the first has one that crashes. */
  private void threeFrameworks() throws IOException {
    grade("four/", "Four");
    file(
        "four/src/test/java/t/FourTest.java",
        """
        package t;
        public class FourTest {
          @org.junit.Test public void one() { if (Boolean.getBoolean("skip")) return; Four.of(1); }
          @org.junit.Test public void two() { Four.of(2); org.junit.Assert.fail("wrong"); }
        }
        """);
    file(
        "four/src/test/java/t/HaltTest.java",
        """
        package t;
        @org.junit.FixMethodOrder(org.junit.runners.MethodSorters.NAME_ASCENDING)
        public class HaltTest {
          @org.junit.Test public void a() { Four.of(3); }
          @org.junit.Test public void b() { Four.of(4); Runtime.getRuntime().halt(3); }
        }
        """);
    grade("five/", "Five");
    file(
        "five/src/test/resources/junit-platform.properties",
        """
        junit.jupiter.execution.parallel.enabled=true
        junit.jupiter.execution.parallel.config.strategy=fixed
        junit.jupiter.execution.parallel.config.fixed.parallelism=3
        """);
    file(
        "five/src/test/java/t/FiveTest.java",
        """
        package t;
        import org.junit.jupiter.api.*;
        import org.junit.jupiter.api.parallel.*;
        @Execution(ExecutionMode.CONCURRENT) class FiveTest {
          static final java.util.concurrent.CyclicBarrier BOTH = new java.util.concurrent.CyclicBarrier(2);
          static void during(int grade) throws Exception { BOTH.await(); Five.of(grade); BOTH.await(); }
          @Test void one() throws Exception { during(1); }
          @Test void two() throws Exception { during(2); Assertions.fail("wrong"); }
          @org.junit.jupiter.params.ParameterizedTest
          @org.junit.jupiter.params.provider.ValueSource(ints = {3, 4})
          void odd(int grade) { Five.of(grade); Assumptions.assumeTrue(grade == 3); }
        }
        """);
    grade("ng/", "Ng");
    file(
        "ng/src/test/java/t/NgTest.java",
        """
        package t;
        import org.testng.annotations.*;
        public class NgTest {
          @DataProvider Object[][] grades() { return new Object[][] {{1}, {2}, {3}}; }
          @Test(dataProvider = "grades") public void odd(int grade) {
            Ng.of(grade);
            org.testng.Assert.assertTrue(grade != 2, "wrong");
          }
        }
        """);
  }

  private void assertThreeFrameworks() throws IOException {
    assertThat(coveringTests("t.Four"))
        .isEqualTo(Map.of(1, List.of("t.FourTest.one"), 3, List.of("t.HaltTest.a")));
    assertThat(coveringTests("t.Five"))
        .isEqualTo(Map.of(1, List.of("t.FiveTest.one"), 3, List.of("t.FiveTest.odd(int)[1]")));
    assertThat(coveringTests("t.Ng"))
        .isEqualTo(Map.of(1, List.of("t.NgTest.odd[1]"), 3, List.of("t.NgTest.odd[3]")));
    assertThat(said())
        .contains(
            "t.FourTest.two: java.lang.AssertionError: wrong",
            "t.HaltTest.b: its JVM crashed",
            "t.FiveTest.two: ",
            "t.NgTest.odd[2]: ",
            "6 existing tests passed");
  }

  @Test
  void mavenRunsTheTestsInACopy() throws IOException {
    pom(".", JUNIT4, "", "");
    grade("", "Grade");
    file(
        "src/test/java/t/GradeTest.java",
        "package t; public class GradeTest { @org.junit.Test public void one() { Grade.of(1); } }");
    Map<String, String> before = tree();
    assertThat(measure("--require-existing=branch=20")).as(said()).isZero();
    assertThat(coveringTests("t.Grade")).isEqualTo(Map.of(1, List.of("t.GradeTest.one")));
    assertThat(project().at("/files/0/file").asText()).isEqualTo("src/main/java/t/Grade.java");
    assertThat(tree()).isEqualTo(before);
  }

  @Test
  @InTier(Tier.ALL)
  void aReactorGoesOnAfterFailuresAndCrashes() throws IOException {
    threeFrameworks();
    edit(
        "four/src/test/java/t/FourTest.java",
        "Boolean.getBoolean(\"skip\")",
        "System.getProperty(\"mode\") == null");
    file(
        "pom.xml",
        """
        <project><modelVersion>4.0.0</modelVersion>
          <groupId>g</groupId><artifactId>top</artifactId><version>1</version>
          <packaging>pom</packaging>
          <modules><module>four</module><module>five</module><module>ng</module></modules>
        </project>
        """);
    String sibling =
        "<dependency><groupId>g</groupId><artifactId>four</artifactId><version>1</version></dependency>";
    pom("four", JUNIT4, "", OWN_JACOCO);
    pom("five", JUPITER, sibling, OWN_JACOCO);
    pom("ng", TESTNG, sibling, "");
    assertThat(measure()).as(said()).isEqualTo(1);
    assertThreeFrameworks();
    assertThat(said()).contains("module four: its build failed").doesNotContain("module five");
  }

  @Test
  @InTier(Tier.ALL)
  void testsThatDoNotCompileEndTheRun() throws IOException {
    pom(".", JUNIT4, "", "");
    grade("", "Grade");
    file("src/test/java/t/GradeTest.java", "package t; class GradeTest { Missing missing; }");
    assertThat(measure()).as(said()).isEqualTo(2);
    assertThat(said()).contains("cannot compile", "existing/tests.log", "[test-command-failed]");
    assertThat(output().resolve("existing/tests.log")).content().contains("Missing");
  }

  @Test
  @InTier(Tier.ALL)
  void gradleGoesOnAfterFailuresAndCrashes() throws IOException {
    Tools.require("gradle");
    threeFrameworks();
    file("settings.gradle", "include 'four', 'five', 'ng'");
    file(
        "build.gradle",
        """
        subprojects {
          apply plugin: 'java'
          apply plugin: 'jacoco'
          repositories { mavenCentral() }
          test { failFast = true; finalizedBy jacocoTestCoverageVerification }
          jacocoTestCoverageVerification.violationRules.rule { limit { minimum = 0.1 } }
        }
        """);
    String dependency = "dependencies { testImplementation '%s' }\n";
    file("four/build.gradle", dependency.formatted(JUNIT4) + "test { forkEvery = 1 }");
    file("ng/build.gradle", dependency.formatted(TESTNG) + "test { useTestNG() }");
    file(
        "five/build.gradle",
        dependency.formatted(JUPITER)
            + dependency.formatted("org.junit.platform:junit-platform-launcher")
            + "test { useJUnitPlatform() }");
    Map<String, String> before = tree();
    assertThat(measure()).as(said()).isEqualTo(1);
    assertThreeFrameworks();
    assertThat(said()).contains("task :four:test").doesNotContain("task :five", "task :ng");
    assertThat(tree()).isEqualTo(before);
  }
}
