package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.Programs.CHECKOUT;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Campaigns through the launcher, which knows where the Spark module is. */
class CampaignTest extends ProjectFixture {
  private static final String OPTIONS = " --deterministic --budget 1s";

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
        "flags: [-DLIMIT=90]\nfiles: {src/pump.c: {functions: {pump: {range: {on: 0..1}}}}}\n");
  }

  private String output(String command) throws Exception {
    return "exit " + shell(command) + "\n" + Files.readString(folder.resolve("shell.txt"));
  }

  private void assertEqualToALocalRun(String campaign) throws Exception {
    assertThat(shell("mv farkas-out ../campaign")).isZero();
    assertThat(output("'%s/farkas' generate .".formatted(CHECKOUT) + OPTIONS)).startsWith("exit 0");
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
        .startsWith("exit 5")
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
    assertEqualToALocalRun(said);
  }

  /** Kills the child processes of a task. */
  private static void kill(String file, Set<Long> killed) {
    ProcessHandle.current()
        .descendants()
        .filter(each -> each.info().commandLine().orElse("").matches(".*TaskMain .* " + file))
        .filter(ProcessHandle::destroyForcibly)
        .forEach(each -> killed.add(each.pid()));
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
    assertThat(run(root().resolve("src/gate.c"), "--spark", "local[2]", "--all")).isEqualTo(2);
    assertThat(errors.toString()).contains("--spark is for project runs");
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
    assertEqualToALocalRun(said);
  }

  @Test
  @InTier(value = Tier.ALL, rotates = false) // load decides what the kills interrupt
  void aClusterGivesLocalResultsAlsoWhenAWorkerAndTheDriverAreKilled() throws Exception {
    assertThat(
            Programs.run(
                folder, CHECKOUT + "/benchmarks/campaign", "--modules", "8", "--classes", "2"))
        .contains("0 of them for finished modules. Files that differ from the local run: 0 of");
  }
}
