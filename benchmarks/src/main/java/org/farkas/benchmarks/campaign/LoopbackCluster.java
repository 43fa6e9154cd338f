package org.farkas.benchmarks.campaign;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A standalone Spark master and workers of one core each, on loopback and in separate folders. */
@NullMarked
final class LoopbackCluster implements AutoCloseable {
  static final String HOST = "127.0.0.1";

  private static final int START_SECONDS = 180;

  private final Path folder;
  private final Path home;
  private final Process master;
  private final List<Process> workers = new ArrayList<>();
  private final String address;

  LoopbackCluster(Path jars, Path folder) throws Exception {
    this.folder = folder;
    // The least that Spark takes for an installation.
    home = Files.createDirectories(folder.resolve("spark"));
    Files.createSymbolicLink(home.resolve("jars"), jars);
    Files.createFile(home.resolve("RELEASE"));
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    address = "spark://%s:%d".formatted(HOST, port);
    master = start("master", "master.Master", "elected leader", "--port", String.valueOf(port));
    Runtime.getRuntime().addShutdownHook(new Thread(this::close)); // for an interrupt
  }

  String address() {
    return address;
  }

  void addWorker() throws Exception {
    workers.add(
        start(
            "worker" + workers.size(),
            "worker.Worker",
            "Successfully registered",
            "-c",
            "1",
            "-m",
            "1g",
            "-d",
            "work",
            address));
  }

  /** Kills the first worker with its executor and its task, as a power failure would. */
  void killWorker() {
    kill(workers.getFirst());
  }

  private Process start(String name, String type, String ready, String... arguments)
      throws Exception {
    Path own = Files.createDirectories(folder.resolve(name));
    Path log = own.resolve("log.txt");
    String java = System.getProperty("java.home");
    List<String> command =
        new ArrayList<>(
            List.of(
                java + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Dspark.master.rest.enabled=false",
                "-cp",
                home + "/jars/*",
                "org.apache.spark.deploy." + type,
                "--host",
                HOST,
                "--webui-port",
                "0"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(own.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("JAVA_HOME", java);
    builder.environment().put("SPARK_HOME", home.toString());
    builder.environment().put("SPARK_SCALA_VERSION", "2.13");
    builder.environment().put("SPARK_LOCAL_IP", HOST);
    builder.environment().put("SPARK_LOCAL_DIRS", own.toString());
    Process process = builder.start();
    for (int tenths = 0; !Files.readString(log).contains(ready); tenths++) {
      if (!process.isAlive() || tenths > 10 * START_SECONDS) {
        kill(process);
        throw new IOException(name + " did not start:\n" + Files.readString(log));
      }
      Thread.sleep(100);
    }
    return process;
  }

  static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public void close() {
    workers.forEach(LoopbackCluster::kill);
    kill(master);
  }
}
