package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Jdk;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.run.TestSettings;
import org.farkas.jvm.run.ToolJars;
import org.farkas.jvm.trial.Javac;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Suites use the libraries and the settings that the project has. */
@InTier(Tier.GATE)
class ProjectStyleTest extends SuiteFixture {
  @Test
  void rowsOfValuesAssertJAndTheEncoding() throws Exception {
    Path tests = Files.createDirectories(folder.resolve("test-classes"));
    extra.addAll(ToolJars.engine());
    extra.addAll(
        List.of(
            tests,
            Path.of(Assertions.class.getProtectionDomain().getCodeSource().getLocation().toURI())));
    Files.write(
        tests.resolve("OwnTest.class"),
        Javac.compile(
                Map.of(
                    "OwnTest.java",
                    "class OwnTest { { org.assertj.core.api.Assertions.assertThat(1); } }"),
                extra,
                List.of(),
                11)
            .classes()
            .get("OwnTest"));
    Files.writeString(
        tests.resolve("junit-platform.properties"),
        "junit.jupiter.testinstance.lifecycle.default=per_class");
    unit(
        """
        public class Unit {
          static int postage(int grams) { return grams < 20 ? 85 : grams < 50 ? 100 : 160; }
          static String greeting() { return "Grüß dich"; }
        }
        """);
    TestPlatform platform = new TestPlatform(JUnit.JUNIT6, Jdk.own(), TestSettings.OF_SOURCES);
    Suite suite = generated(platform);

    assertThat(covered(suite)).isEqualTo(4);
    assertThat(text(suite))
        .contains(
            "void postageDependsOnGrams(int grams, int expected)",
            "assertThat(Unit.postage(grams)).isEqualTo(expected);",
            "\"Grüß dich\"",
            "Lifecycle.PER_METHOD");
    assertThat(failed(tried(text(suite).replace(", 160\"", ", 161\""), platform)))
        .containsExactly("postageDependsOnGrams");
  }

  @Test
  @InTier(Tier.ALL)
  void staticCallsAndNewObjectsAreMockedOnlyWhereTheyBlock() throws IOException {
    unit(
        """
        public class Unit {
          int level() { return Session.isAdmin() ? 2 : 1; }
          boolean isUp(String host) throws Exception { return new PingClient(host).millis() < 500; }
          boolean isLarge(int n) { return Numbers.twice(n) > 9; }
        }
        class Session {
          private static String user;
          private static void enter(String name) { user = name; }
          static boolean isAdmin() { return user.equals("root"); }
        }
        class PingClient {
          PingClient(String host) { throw new IllegalStateException("offline"); }
          long millis() { return 0; }
        }
        class Numbers { static int twice(int n) { return 2 * n; } }
        """,
        "mockito5");
    Suite suite = generated(TestPlatform.of(classPath));

    assertThat(covered(suite)).as(text(suite)).isEqualTo(6);
    assertThat(text(suite))
        .contains("mockStatic(Session.class)", "mockConstruction(")
        .doesNotContain("Numbers.class");
  }

  @Test
  @InTier(Tier.ALL)
  void theArgumentsOfAQueryAreAssertedAndAccessorsGetNoTest() throws IOException {
    unit(
        """
        public class Unit {
          interface ParcelRepository { int count(String tenant, int limit); }
          private final ParcelRepository parcels;
          private String name;
          Unit(ParcelRepository parcels) { this.parcels = parcels; }
          int count(String tenant) { return parcels.count(tenant, 417); }
          String getName() { return name; }
          void setName(String name) { this.name = name; }
        }
        """,
        "mockito5");

    assertThat(text(generated(TestPlatform.of(classPath))))
        .containsPattern("\\.count\\(\"\\w+\", 417\\)")
        .doesNotContain("setName");
  }
}
