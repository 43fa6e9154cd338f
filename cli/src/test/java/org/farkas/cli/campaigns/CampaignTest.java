package org.farkas.cli.campaigns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.cli.cases.CaseArchive;
import org.farkas.cli.fixtures.Programs;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Campaigns through the launcher, which knows where the Spark module is. */
class CampaignTest extends ProjectFixture {
  private static final String OPTIONS = " --deterministic --budget 1s";

  /** The library search runs locally, and would leave the executors almost nothing to do. */
  private static final String WITHOUT_LIBRARY = "library: \"off\"\n";

  private void sources() throws IOException {
    file(
        "inc/limit.h",
        "#include <stdint.h>\nstatic inline int limit(int v) { return v > LIMIT ? LIMIT : v; }\n");
    file(
        "src/gate.c",
        "#include \"limit.h\"\nint gate(uint8_t a, int b) { return a > 300 || limit(b) == 7; }\n");
    file(
        "src/pump.c",
        """
        #include "../inc/limit.h"
        int read_level(void);
        int pump(int on) { return on && limit(read_level()) < 4; }
        """);
    file("inc/optional.h", "");
    edit(
        "src/gate.c",
        "#include",
        "#if __has_include(\"../inc/optional.h\")\nint extra;\n#endif\n#include");
    file(
        "farkas.yaml",
        WITHOUT_LIBRARY
            + "flags: [-DLIMIT=90]\n"
            + "files: {src/pump.c: {functions: {pump: {range: {on: 0..1}}}}}\n");
  }

  private String output(String command) throws Exception {
    int code = shell(command);
    String said = Files.readString(folder.resolve("shell.txt"));
    return (reportsGaps(said) ? "gaps and exit " : "exit ") + code + "\n" + said;
  }

  private void assertEqualToALocalRun(String campaign, String exit) throws Exception {
    assertThat(shell("mv farkas-out ../campaign")).isZero();
    assertThat(output("'%s/farkas' generate .".formatted(CHECKOUT) + OPTIONS)).startsWith(exit);
    assertThat(output("diff -r -x report -x project.json farkas-out ../campaign"))
        .as(campaign)
        .isEqualTo("exit 0\n");
  }

  @Test
  void aCampaignWritesWhatALocalRunDoesAndSurvivesCrashes() throws Exception {
    sources();
    file("src/crash.c", "int crash(int x) { return x > 1; }\n");
    Set<Long> crashes = ConcurrentHashMap.newKeySet();
    Set<Long> once = ConcurrentHashMap.newKeySet();
    String said;
    try (ScheduledExecutorService killer = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          killer.scheduleWithFixedDelay(
              () -> {
                kill("src/crash.c", crashes);
                if (once.isEmpty()) {
                  kill("src/gate.c", once);
                }
              },
              0,
              20,
              TimeUnit.MILLISECONDS);
      said = output("'%s/farkas' generate . --spark 'local[2]'".formatted(CHECKOUT) + OPTIONS);
    }

    assertThat(said)
        .startsWith("gaps and exit 5")
        .contains("src/crash.c: error: its task crashed in every attempt: signal 9 [task-crashed]")
        .doesNotContain("authentication is off");
    assertThat(output().resolve("report/index.html")).exists();
    assertThat(crashes).hasSize(3);
    assertThat(once).hasSize(1);
    assertThat(searched()).containsExactly("limit", "gate", "pump");
    assertThat(project().at("/targets/infeasible").asInt()).isPositive();

    // Nothing is left to do, so Spark does not start and the master need not exist.
    Files.delete(root().resolve("src/crash.c"));
    assertThat(
            output(
                "'%s/farkas' generate . --spark spark://127.0.0.1:1".formatted(CHECKOUT) + OPTIONS))
        .startsWith("exit 0");
    assertThat(searched()).isEmpty();
    assertEqualToALocalRun(said, "exit 0");
  }

  @Test
  @InTier(Tier.ALL)
  void aNamedJavaClassGetsTheSuiteOfALocalRun() throws Exception {
    file("src/Fee.java", "public class Fee { static int of(int a) { return a > 9 ? 2 : 0; } }");
    String generate =
        "'%s/farkas' generate src/Fee.java --strengthen off".formatted(CHECKOUT) + OPTIONS;

    assertThat(output(generate + " --spark 'local[1]' --out remote")).startsWith("exit 0");
    assertThat(output(generate)).startsWith("exit 0");
    assertThat(output("diff -r -x result.json -x '.farkas-*' farkas-out/Fee remote/Fee"))
        .isEqualTo("exit 0\n");
  }

  @Test
  @InTier(Tier.ALL)
  void aNamedFunctionGetsItsStoredRangeAndTheSuiteOfALocalRun() throws Exception {
    file(
        "src/fee.c",
        """
        int fee(int a) { return a > 9 ? 2 : 0; }
        int tax(int a) { return a > 9 ? 3 : 0; }
        """);
    String generate = "'%s/farkas' generate src/fee.c --function fee".formatted(CHECKOUT) + OPTIONS;
    assertThat(output(generate + " --range a=0..5")).startsWith("exit 0");
    assertThat(shell("cp -R farkas-out local")).isZero();
    edit("src/fee.c", "? 2 : 0", "? 2 : a > 7 ? 1 : 0");

    assertThat(output(generate + " --spark 'local[1]'")).startsWith("exit 0");

    assertThat(searched()).containsExactly("fee");
    assertThat(notCoveredByFunction(result(output(), "fee")))
        .containsExactly("fee: a > 9 true infeasible", "fee: a > 7 true infeasible");
    assertThat(output(generate + " --out local")).startsWith("exit 0");
    assertThat(output("diff -r farkas-out/tests local/tests")).isEqualTo("exit 0\n");
  }

  /** Kills the child processes that work on a file. The thread that does has its name. */
  private static void kill(String file, Set<Long> killed) {
    ProcessHandle.current()
        .descendants()
        .filter(each -> isChildOfExecutor(each) && hasThread(each, file))
        .filter(ProcessHandle::destroyForcibly)
        .forEach(each -> killed.add(each.pid()));
  }

  /** A process that it starts looks the same for a moment. */
  private static boolean isChildOfExecutor(ProcessHandle process) {
    Predicate<ProcessHandle> serves =
        each -> each.info().commandLine().orElse("").contains("TaskMain ");
    return serves.test(process) && process.parent().filter(serves).isEmpty();
  }

  private static boolean hasThread(ProcessHandle process, String name) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/%d/task".formatted(process.pid())))) {
      for (Path thread : threads.toList()) {
        if (Files.readString(thread.resolve("comm")).strip().equals(name)) {
          return true;
        }
      }
      return false;
    } catch (IOException | UncheckedIOException _) {
      return false; // it has ended
    }
  }

  @Test
  @InTier(Tier.ALL)
  void anExecutorGoesBackToStubsAsALocalRunDoes() throws Exception {
    file("farkas.yaml", "callees: auto\ninclude: [a.c]\nstrengthen: off\n");
    String declarations = "struct box *box_new(void);\nint box_add(struct box *b);\n";
    file(
        "box.c",
        declarations
            + """
            #include <stdlib.h>
            struct box { unsigned count; };
            struct box *box_new(void) { return calloc(1, sizeof(struct box)); }
            int box_add(struct box *b) { return b->count == 1000000 ? -1 : (b->count++, 0); }
            """);
    file(
        "a.c",
        declarations + "int add(struct box *b) { if (box_add(b) < 0) return 1; return 0; }\n");

    String said =
        output("'%s/farkas' generate .%s --spark 'local[1]'".formatted(CHECKOUT, OPTIONS));

    assertThat(said).startsWith("exit 0").contains("tests then cover more: box_add");
    assertEqualToALocalRun(said, "exit 0");
  }

  @Test
  @InTier(Tier.ALL)
  void executorsReadLinkedFilesAndTheDriverOnlyWhatTheyCannot() throws Exception {
    file("farkas.yaml", "callees: real\n");
    file("inc/twice.h", "static inline int twice(int v) { return v > 99 || v < 0 ? 0 : 2 * v; }\n");
    file(
        "src/a.c",
        "#include \"twice.h\"\nint b(int);\nint a(int x) { return b(twice(x)) ? 3 : 4; }\n");
    file("src/b.c", "#include \"twice.h\"\nint b(int x) { if (x == KEY) return 1; return 0; }\n");
    // No scan of the text finds this file.
    file("src/levels.txt", "enum { HIGH = 9 };\n");
    file(
        "src/c.c",
        """
        #define NAME(x) #x
        #include NAME(levels.txt)
        int c(int x) { return x > HIGH ? 1 : 0; }
        """);
    file("src/empty.c", "int table[3];\n");
    file("src/wrong.c", "int wrong(void) { return missing; }\n");
    file(
        "compile_commands.json",
        Stream.of("a", "b", "c", "empty", "wrong")
            .map(
                name ->
                    """
                    {"directory": "%s", "file": "src/%s.c", "command": "cc -Iinc %s -c src/%2$s.c"}\
                    """
                        .formatted(root(), name, name.equals("b") ? "-DKEY=42" : ""))
            .toList()
            .toString());
    String campaign = "'%s/farkas' generate .%s --spark ".formatted(CHECKOUT, OPTIONS);

    String said = output(campaign + "'local[1]' --verbose");

    assertThat(said)
        .startsWith("gaps and exit 2")
        .contains("src/wrong.c:1:26: error: use of undeclared identifier 'missing'");
    assertThat(searched()).containsExactly("twice", "a", "b", "c");
    // Only the first file, and those that fail on the executor, are compiled here.
    assertThat(said).containsPattern("clang.*src/c\\.c").doesNotContainPattern("clang.*src/b\\.c");
    // The files without a result do not start Spark.
    assertThat(output(campaign + "spark://127.0.0.1:1"))
        .startsWith("gaps and exit 2")
        .doesNotContain("Spark");
    assertEqualToALocalRun(said, "gaps and exit 2");
  }

  @Test
  void executorsGetWhatTheLibraryTestsHaveReached() throws Exception {
    CaseArchive.parse(
            Files.readString(Path.of("src/test/resources/project-cases/library/reached-state.txt")))
        .writeTo(root());
    file("farkas.yaml", "strengthen: off\n");
    String said =
        output("'%s/farkas' generate .%s --spark 'local[1]'".formatted(CHECKOUT, OPTIONS));
    assertThat(said).startsWith("exit 0").contains("Through the public interface");
    assertEqualToALocalRun(said, "exit 0");
  }

  /** The Spark module is on no class path of ours. */
  @Test
  void onlyShortTasksArePackedAndNotTheLastOnes() throws Exception {
    URL jar = CHECKOUT.resolve("spark/target/farkas-spark.jar").toUri().toURL();
    try (URLClassLoader spark = new URLClassLoader(new URL[] {jar})) {
      Class<?> type = spark.loadClass("org.farkas.spark.PackSize");
      Constructor<?> create = type.getDeclaredConstructor();
      Method finished = type.getDeclaredMethod("finished", long.class);
      Method next = type.getDeclaredMethod("next", int.class, int.class);
      AccessibleObject.setAccessible(new AccessibleObject[] {create, finished, next}, true);
      Object size = create.newInstance();

      assertThat(next.invoke(size, 1_000, 2)).isEqualTo(1);
      finished.invoke(size, 60_000);
      finished.invoke(size, 2_000);
      assertThat(next.invoke(size, 1_000, 2)).isEqualTo(1);
      finished.invoke(size, 1_000);
      assertThat(next.invoke(size, 1_000, 2)).isEqualTo(5);
      assertThat(next.invoke(size, 12, 2)).isEqualTo(2);
      assertThat(next.invoke(size, 1, 2)).isEqualTo(1);
    }
  }

  @Test
  @InTier(Tier.ALL)
  void aMasterThatDoesNotAnswerIsReportedOnce() throws Exception {
    sources();
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String command =
        "'%s/farkas' generate . --spark spark://127.0.0.1:%d".formatted(CHECKOUT, port);
    assertThat(output(command + " --spark-conf spark.authenticate.secret=hunter2"))
        .startsWith("exit 5")
        .contains("set FARKAS_SPARK_SECRET instead")
        .doesNotContain("hunter2")
        .containsOnlyOnce("no Spark master answers at spark://127.0.0.1:" + port);
  }

  @Test
  void badOptionsAreRefusedBeforeAnyWork() throws IOException {
    sources();
    assertThat(run("--spark", "yarn")).isEqualTo(2);
    assertThat(errors.toString())
        .contains("--spark must be local[N] or spark://HOST:PORT", "spark-submit");
    assertThat(run("--spark", "local[2]", "--spark-conf", "cores")).isEqualTo(2);
    assertThat(errors.toString()).contains("'cores' is not a property of Spark");
    assertThat(run("--spark", "local[2]", "--existing")).isEqualTo(2);
    assertThat(errors.toString()).contains("--existing cannot be used with --spark");
    assertThat(output().resolve("modules")).doesNotExist();
  }

  @Test
  @InTier(Tier.ALL)
  void sparkSubmitRunsACampaign() throws Exception {
    sources();
    String said =
        output(
            ("SPARK_LOCAL_IP=127.0.0.1 '%s/bin/java' -cp '%2$s/spark/target/jars/*'"
                        + " org.apache.spark.deploy.SparkSubmit --master 'local[2]' --conf"
                        + " spark.ui.enabled=false --conf 'spark.farkas.command=%2$s/farkas'"
                        + " '%2$s/spark/target/farkas-spark.jar' generate .")
                    .formatted(System.getProperty("java.home"), CHECKOUT)
                + OPTIONS);
    assertThat(said).startsWith("exit 0");
    assertEqualToALocalRun(said, "exit 0");
  }

  @Test
  @InTier(value = Tier.ALL, rotates = false) // load decides what the kills interrupt
  void aClusterGivesLocalResultsAlsoWhenAWorkerAndTheDriverAreKilled() throws Exception {
    assertThat(
            Programs.run(
                folder,
                CHECKOUT + "/benchmarks/benchmark",
                "campaign",
                "--modules",
                "8",
                "--classes",
                "2"))
        .contains("0 of them finished before. Files that differ from the local run: 0 of");
  }
}
