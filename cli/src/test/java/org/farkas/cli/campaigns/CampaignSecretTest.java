package org.farkas.cli.campaigns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.farkas.base.NativeLibraries;
import org.farkas.cli.fixtures.Programs;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Campaigns on a standalone cluster on loopback, with and without its shared secret. */
@InTier(Tier.ALL)
class CampaignSecretTest extends ProjectFixture {
  private static final String HOST = "127.0.0.1";
  private static final String JAVA = System.getProperty("java.home") + "/bin/java";
  private static final Path JARS = CHECKOUT.resolve("spark/target/jars");
  private static final String WARNING = "authentication is off";
  private static final int POLLS = 3_000;

  private static final List<String> ENCRYPTION =
      List.of(
          "spark.network.crypto.enabled=true",
          "spark.network.crypto.authEngineVersion=2",
          "spark.network.crypto.cipher=AES/GCM/NoPadding");

  /** Asks the driver for files as an executor does, but has no secret. */
  private static final String CLIENT =
      """
      import java.nio.ByteBuffer;
      import java.util.concurrent.CompletableFuture;
      import org.apache.spark.network.TransportContext;
      import org.apache.spark.network.client.StreamCallback;
      import org.apache.spark.network.server.NoOpRpcHandler;
      import org.apache.spark.network.util.*;

      void main(String[] address) throws Exception {
        var conf = new TransportConf("rpc", MapConfigProvider.EMPTY);
        var clients = new TransportContext(conf, new NoOpRpcHandler()).createClientFactory();
        int port = Integer.parseInt(address[1]);
        for (String file : List.of("jars/farkas-spark.jar", "files/sources.zip", "files/sources.encrypted")) {
          var outcome = new CompletableFuture<String>();
          clients.createUnmanagedClient(address[0], port).stream("/" + file, new StreamCallback() {
            public void onData(String id, ByteBuffer data) {
              outcome.complete(data.getInt() == 0x504b0304 ? "a zip file" : "no zip file");
            }
            public void onComplete(String id) { outcome.complete("empty"); }
            public void onFailure(String id, Throwable why) { outcome.complete("refused"); }
          });
          System.out.println(file + ": " + outcome.get(2, TimeUnit.MINUTES));
        }
        try {
          clients.createUnmanagedClient(address[0], port).sendRpcSync(ByteBuffer.allocate(8), 60_000);
        } catch (RuntimeException e) {
          System.out.println("message: " + e.getMessage());
        }
        System.exit(0);
      }
      """;

  private final String secret = UUID.randomUUID().toString();
  private final List<Process> started = new ArrayList<>();
  private final int masterPort = freePort();
  private final int driverPort = freePort();
  private final String master = "spark://%s:%d".formatted(HOST, masterPort);

  CampaignSecretTest() throws IOException {}

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  /** Farkas first, so that it can stop its driver and delete its temporary files. */
  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : started.reversed()) {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroy();
      if (!process.waitFor(30, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void withoutASecretFarkasWarns() throws Exception {
    startMaster(List.of());
    startCampaign("", List.of());
    assertThat(log("farkas")).contains(WARNING, "FARKAS_SPARK_SECRET");
  }

  @Test
  void withASecretOnlyExecutorsGetTheSourcesAndTheSecretShowsNowhere() throws Exception {
    List<String> properties =
        new ArrayList<>(List.of("spark.authenticate=true", "spark.authenticate.secret=" + secret));
    properties.addAll(ENCRYPTION);
    startMaster(properties);
    Process farkas = startCampaign(secret, ENCRYPTION);
    long jvmPid = farkas.children().findFirst().orElseThrow().pid();
    assertThat(log("farkas")).doesNotContain(WARNING);
    assertThat(fetch())
        .contains("farkas-spark.jar: a zip file")
        .contains("sources.zip: refused", "sources.encrypted: no zip file")
        .containsPattern("(?s)message: .*(SaslMessage|[Aa]uth)");
    daemon("worker.Worker", "Successfully registered", "-c", "1", "-m", "1g", "-d", "work", master);

    Path driverLog = NativeLibraries.cacheDirectory().resolve("spark-%d.log".formatted(jvmPid));
    assertThat(driverLog).content().contains("authentication enabled").doesNotContain(secret);
    for (int i = 0; i < POLLS && !farkas.waitFor(200, TimeUnit.MILLISECONDS); i++) {
      assertThat(started.stream().flatMap(Process::descendants))
          .noneMatch(each -> each.info().commandLine().orElse("").contains(secret));
    }
    assertThat(farkas.exitValue()).as(log("farkas")).isZero();
    assertThat(searched()).containsExactly("gate");
    assertThat(shell("grep -rlF %s . ../*.txt ../work".formatted(secret))).isEqualTo(1);
  }

  private void startMaster(List<String> properties) throws Exception {
    Path home = Files.createDirectories(folder.resolve("spark/conf")).getParent();
    Files.createSymbolicLink(home.resolve("jars"), JARS);
    Files.createFile(home.resolve("RELEASE"));
    Files.write(home.resolve("conf/spark-defaults.conf"), properties);
    daemon("master.Master", "elected leader", "--port", String.valueOf(masterPort));
  }

  private void daemon(String type, String ready, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(JAVA, "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-Dspark.master.rest.enabled=false", "-cp", JARS + "/*"));
    command.addAll(List.of("org.apache.spark.deploy." + type, "--host", HOST, "--webui-port", "0"));
    command.addAll(List.of(arguments));
    start(
        type,
        ready,
        folder,
        command,
        Map.of(
            "JAVA_HOME", System.getProperty("java.home"),
            "SPARK_HOME", folder.resolve("spark").toString(),
            "SPARK_SCALA_VERSION", "2.13",
            "SPARK_LOCAL_DIRS", folder.toString()));
  }

  /** Returns when the driver serves the sources and waits for an executor. */
  private Process startCampaign(String given, List<String> properties) throws Exception {
    file("gate.c", "int gate(int a) { return a > 3 ? 1 : 0; }\n");
    List<String> command = new ArrayList<>(List.of(CHECKOUT + "/farkas", "generate", "."));
    command.addAll(List.of("--spark", master, "--spark-conf=spark.driver.port=" + driverPort));
    command.addAll(List.of("--deterministic", "--library=off"));
    properties.forEach(each -> command.add("--spark-conf=" + each));
    return start(
        "farkas", "waiting for an executor", root(), command, Map.of("FARKAS_SPARK_SECRET", given));
  }

  private Process start(
      String name, String ready, Path in, List<String> command, Map<String, String> environment)
      throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(in.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name + ".txt").toFile());
    builder.environment().putAll(environment);
    builder.environment().put("SPARK_LOCAL_IP", HOST);
    Process process = builder.start();
    started.add(process);
    for (int i = 0; i < POLLS && process.isAlive() && !log(name).contains(ready); i++) {
      Thread.sleep(100);
    }
    assertThat(log(name)).contains(ready);
    return process;
  }

  private String log(String name) throws IOException {
    return Files.readString(folder.resolve(name + ".txt"));
  }

  private String fetch() throws Exception {
    Files.writeString(folder.resolve("Client.java"), CLIENT);
    return Programs.run(
        folder, JAVA, "-cp", JARS + "/*", "Client.java", HOST, String.valueOf(driverPort));
  }
}
