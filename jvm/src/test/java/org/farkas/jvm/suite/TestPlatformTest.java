package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.jvm.agent.container.PortableRunner;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Jdk;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.run.ToolJars;
import org.farkas.jvm.trial.Javac;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Suites fit the project's JUnit and JDK. */
@InTier(Tier.GATE)
class TestPlatformTest extends SuiteFixture {
  /** Since JDK 20, the space before AM is a narrow one. */
  private static final String RECEIPT =
      """
      import java.time.*;
      import java.time.format.*;
      public class Unit {
        public static String pickup() {
          return DateTimeFormatter.ofLocalizedTime(FormatStyle.SHORT)
              .withLocale(java.util.Locale.US).format(LocalTime.of(9, 30));
        }
        public static int space() { return pickup().charAt(4); }
        public static String limit() { return "max " + (float) (Integer.MAX_VALUE + zero()); }
        public static int era() { return Runtime.version().feature() > 20 ? 2000 : 1000; }
        public static String plain() { return "same"; }
        private static int zero() { return 0; }
      }
      """;

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(booleans = {true, false})
  void junit4SuitesLoseNoAssertion(boolean old) throws Exception {
    unit(
        """
        public class Unit {
          static int count;
          public static int next() { return ++count; }
          public static Integer boxed() { return 17; }
          public static double half() { return 2.5; }
          public static float[] pair() { return new float[] {1.5f, 2}; }
          public static void check(int x) { if (x < 0) throw new IllegalArgumentException("low"); }
        }
        """,
        old ? new String[] {"junit4.12"} : new String[0]);

    Suite suite = generated(new TestPlatform(JUnit.JUNIT4, Jdk.own()));

    assertThat(JUnit.on(classPath)).isEqualTo(Optional.of(JUnit.JUNIT4).filter(_ -> old));
    assertThat(covered(suite)).isEqualTo(2);
    assertThat(text(suite))
        .contains(
            "public class UnitTest",
            "@Before\n  public void",
            "assertEquals(Integer.valueOf(17), Unit.boxed());",
            "assertEquals(2.5, Unit.half(), 0.0);",
            "Unit.pair(), 0.0f);",
            "assertEquals(\"low\", thrown.getMessage());",
            old ? "T assertThrows(" : "import static org.junit.Assert.assertThrows;")
        .doesNotContain("jupiter", "assertDoesNotThrow");
    // A stored suite keeps its framework.
    Suite replayed = tried(text(suite), new TestPlatform(JUnit.JUNIT5, Jdk.own()));
    assertThat(failed(replayed)).isEmpty();
    assertThat(covered(replayed)).isEqualTo(2);
  }

  @Test
  @InTier(Tier.ALL)
  void aRegularTestCoversTheStaticInitialiserAlthoughThereIsAFinding() throws Exception {
    unit(
        "public class Unit { static int n; static { while (n < 3) n++; } public static int part(int"
            + " x) { return n / x; } }");

    Suite suite = generated(new TestPlatform(JUnit.JUNIT5, jdk17()));

    assertThat(suite.tests())
        .anyMatch(Suite.Test::showsFault)
        .anyMatch(it -> !it.showsFault() && it.covered().intersects(goals.targets()));
  }

  @Test
  void expectedValuesComeFromTheProjectsJdk() throws Exception {
    TestPlatform platform = new TestPlatform(JUnit.JUNIT5, jdk17());
    unit(RECEIPT);

    Suite suite = generated(platform);

    assertThat(text(suite))
        .contains(
            "assertEquals(\"9:30 AM\", Unit.pickup()); // on JDK 17",
            "assertEquals(32, Unit.space()); // on JDK 17",
            "assertEquals(\"max 2.14748365E9\", Unit.limit()); // on JDK 17",
            "assertEquals(1000, Unit.era()); // on JDK 17",
            "assertEquals(\"same\", Unit.plain());\n");
    assertThat(covered(suite)).isZero();
    assertThat(failed(tried(text(suite).replace("9:30", "9:31"), platform))).hasSize(1);
  }

  @Test
  @InTier(Tier.ALL)
  void withoutThatJdkValuesThatMayDifferAreNotAsserted() throws Exception {
    unit(RECEIPT);

    Suite suite = generated(new TestPlatform(JUnit.JUNIT5, new Jdk(17, Optional.empty())));

    assertThat(text(suite)).containsOnlyOnce("assertEquals(").contains("\"same\"");
    assertThat(covered(suite)).as("the branch that asks for the release").isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void onTheProjectsJdkTheTestsAreContained() throws Exception {
    TestPlatform platform = new TestPlatform(JUnit.JUNIT5, jdk17());
    Path outside = folder.resolve("written");
    unit(
        """
        public class Unit {
          static void write() throws Exception {
            if (Runtime.version().feature() == 17) new java.io.FileOutputStream("%s").close();
          }
          static void start() throws Exception {
            if (Runtime.version().feature() == 17) new ProcessBuilder("/bin/true").start();
          }
          static void delete() { if (Runtime.version().feature() == 17) new java.io.File("notes.txt").delete(); }
          static void exit() { if (Runtime.version().feature() == 17) System.exit(0); }
        }
        """
            .formatted(outside));

    Suite suite =
        tried(
            """
            import org.junit.jupiter.api.Test;
            class UnitTest {
              @Test void writes() throws Exception { Unit.write(); }
              @Test void exits() { Unit.exit(); }
              @Test void starts() throws Exception { Unit.start(); }
              @Test void deletes() { Unit.delete(); }
              @Test void passes() { new Unit(); }
            }
            """,
            platform);

    assertThat(failed(suite)).containsExactly("writes", "exits", "starts", "deletes");
    assertThat(outside).doesNotExist();
  }

  @Test
  void theRunnerForOtherJdksNeedsOnlyJava8() throws Exception {
    String path = PortableRunner.class.getName().replace('.', '/');
    String source = Files.readString(Path.of("../agent/src/main/java", path + ".java"));

    Javac.Output output =
        Javac.compile(Map.of(path + ".java", source), ToolJars.junit(), List.of(), 8);

    assertThat(output.problems()).isEmpty();
    assertThat(output.classes()).hasSize(1);
    assertThat(Path.of("../agent/target/classes", path + ".class"))
        .content(StandardCharsets.ISO_8859_1)
        .doesNotContain("BootstrapMethods");
  }

  @Test
  void aJdkIsKnownByItsReleaseFile() throws Exception {
    Files.createDirectories(folder.resolve("jre"));
    Files.createDirectories(folder.resolve("bin"));
    assertThat(Jdk.at(folder)).isEmpty();
    assertThat(Files.createFile(folder.resolve("bin/java")).toFile().setExecutable(true)).isTrue();
    Files.writeString(folder.resolve("release"), "OS=\"Linux\"\nJAVA_VERSION=\"1.8.0_412\"\n");

    assertThat(Jdk.at(folder.resolve("jre")))
        .contains(new Jdk(8, Optional.of(folder.toRealPath())));
    assertThat(Jdk.find(Jdk.own().release()).home()).isPresent();
    assertThat(Jdk.find(999).home()).isEmpty();
  }

  private static Jdk jdk17() {
    Jdk jdk = Jdk.find(17);
    Tools.require(jdk.home().isPresent(), "JDK 17");
    return jdk;
  }
}
