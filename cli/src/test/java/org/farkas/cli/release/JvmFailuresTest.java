package org.farkas.cli.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.cli.Main;
import org.farkas.cli.fixtures.Programs;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launchers tell a failure of the JVM from a result, and pass on signals and input. */
@InTier(Tier.GATE)
class JvmFailuresTest {
  private static final String CLONE = "farkas";
  private static final String ARCHIVE = "bin/farkas";

  @TempDir Path folder;

  private final List<ProcessHandle> started = new ArrayList<>();

  /** Lays out both launchers, with a jar that names the classes of this test run. */
  @BeforeEach
  void install() throws IOException {
    Files.copy(CHECKOUT.resolve("farkas"), place(CLONE));
    Files.copy(CHECKOUT.resolve("scripts/environment.sh"), place("scripts/environment.sh"));
    Files.copy(CHECKOUT.resolve("scripts/release/farkas"), place(ARCHIVE));
    Files.copy(CHECKOUT.resolve("scripts/environment.sh"), place("lib/environment.sh"));
    Path java = place("runtime/bin/java");
    Files.writeString(
        java, "#!/bin/sh\nexec '%s/bin/java' \"$@\"\n".formatted(System.getProperty("java.home")));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    writeJar(classPath());
    Files.copy(place("lib/farkas.jar"), place("cli/target/farkas.jar"));
  }

  @AfterEach
  void stop() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @ParameterizedTest
  @ValueSource(strings = {CLONE, ARCHIVE})
  void aJvmThatCannotStartIsAMissingResource(String launcher) throws Exception {
    assertThat(exitCode(start(launcher, "-Xmx1k", "--version"))).as(errors()).isEqualTo(5);
    assertThat(errors()).contains("could not start", "FARKAS_JAVA_OPTS", "[jvm-failed]");
  }

  /** Without a core dump, Java ends a fatal error with 1, as it does without native memory. */
  @ParameterizedTest
  @CsvSource({"+, 4, [jvm-crashed]", "-, 5, [jvm-failed]"})
  void aNativeCrashIsNoResult(String dumpsCore, int code, String error) throws Exception {
    Process launcher = serve("-XX:" + dumpsCore + "CreateCoredumpOnCrash");
    long jvm = jvmOf(launcher).pid();

    signal("SEGV", jvm);

    assertThat(exitCode(launcher)).as(errors()).isEqualTo(code);
    assertThat(errors()).containsOnlyOnce("farkas: error:").contains(error);
    assertThat(folder.resolve("hs_err_pid" + jvm + ".log")).exists();
  }

  @Test
  void aKilledJvmIsAMissingResource() throws Exception {
    Process launcher = serve("");

    jvmOf(launcher).destroyForcibly();

    assertThat(exitCode(launcher)).isEqualTo(5);
    assertThat(errors()).contains("exit code 137 [jvm-failed]").doesNotContain("Killed");
  }

  @Test
  void anUncaughtErrorIsABug() throws Exception {
    writeJar(classPath().filter(it -> !it.contains("picocli")));

    assertThat(exitCode(start(ARCHIVE, "", "--version"))).as(errors()).isEqualTo(4);
    assertThat(errors())
        .contains("farkas: error: Farkas failed: NoClassDefFoundError", "[internal-error]")
        .doesNotContain("\tat ");
  }

  @ParameterizedTest
  @ValueSource(strings = {CLONE, ARCHIVE})
  void theExitCodeOneOfFarkasStays(String launcher) throws Exception {
    for (String side : List.of("base", "ours", "theirs")) {
      Files.writeString(place(side), "static void test_a(void)\n{\n    %s();\n}\n".formatted(side));
    }

    Process conflict = start(launcher, "", "merge", "base", "ours", "theirs", "test_unit.c");

    assertThat(exitCode(conflict)).as(errors()).isOne();
    assertThat(errors()).doesNotContain("[jvm-");
  }

  @Test
  void theEndOfTheInputEndsTheServer() throws Exception {
    Process launcher = serve("");

    launcher.getOutputStream().close();

    assertThat(exitCode(launcher)).as(errors()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"INT, 130", "TERM, 143"})
  void theLauncherPassesASignalOnAndWaits(String name, int code) throws Exception {
    Process launcher = serve("");
    ProcessHandle jvm = jvmOf(launcher);

    signal(name, launcher.pid());

    assertThat(exitCode(launcher)).as(errors()).isEqualTo(code);
    assertThat(jvm.isAlive()).isFalse();
    assertThat(errors()).doesNotContain("error");
  }

  @Test
  void theJvmEndsWithAKilledLauncher() throws Exception {
    // The server would also end with its input, so another process holds that open.
    List<Process> pipeline =
        ProcessBuilder.startPipeline(
            List.of(new ProcessBuilder("cat"), command(ARCHIVE, "", "mcp")));
    pipeline.forEach(it -> started.add(it.toHandle()));
    awaitAnswer(pipeline.getFirst(), pipeline.getLast());
    ProcessHandle jvm = jvmOf(pipeline.getLast());

    signal("KILL", pipeline.getLast().pid());

    assertThat(jvm.onExit()).succeedsWithin(CountedWork.HANG_GUARD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private Path place(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return folder.resolve(name);
  }

  private static Stream<String> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
  }

  private void writeJar(Stream<String> classPath) throws IOException {
    Manifest manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    main.put(Attributes.Name.MAIN_CLASS, Main.class.getName());
    main.put(
        Attributes.Name.CLASS_PATH,
        classPath.map(it -> Path.of(it).toUri().toString()).collect(Collectors.joining(" ")));
    new JarOutputStream(Files.newOutputStream(folder.resolve("lib/farkas.jar")), manifest).close();
  }

  private ProcessBuilder command(String launcher, String javaOptions, String... arguments) {
    // The test run may ignore SIGINT, and a crash must leave no core file.
    List<String> words = new ArrayList<>(List.of("env", "--default-signal=INT", "bash", "-c"));
    words.addAll(List.of("ulimit -c 0; exec bash \"$@\"", "bash", launcher));
    words.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectError(folder.resolve("errors.txt").toFile());
    builder.environment().put("FARKAS_NO_BUILD", "1");
    builder.environment().put("FARKAS_CACHE", folder.resolve("cache").toString());
    builder.environment().put("FARKAS_JAVA_OPTS", javaOptions);
    return builder;
  }

  private Process start(String launcher, String javaOptions, String... arguments)
      throws IOException {
    Process process = command(launcher, javaOptions, arguments).start();
    started.add(process.toHandle());
    return process;
  }

  /** Starts a command that runs until its input ends, and returns when it reads that input. */
  private Process serve(String javaOptions) throws IOException {
    Process launcher = start(ARCHIVE, javaOptions, "mcp");
    awaitAnswer(launcher, launcher);
    return launcher;
  }

  private void awaitAnswer(Process input, Process output) throws IOException {
    input.getOutputStream().write("no JSON\n".getBytes(UTF_8));
    input.getOutputStream().flush();
    InputStream answer = output.getInputStream();
    assertThat(answer.read()).as(errors()).isEqualTo('{');
  }

  private ProcessHandle jvmOf(Process launcher) {
    ProcessHandle jvm = launcher.children().findFirst().orElseThrow();
    started.add(jvm);
    return jvm;
  }

  private void signal(String name, long pid) throws IOException, InterruptedException {
    Programs.run(folder, "kill", "-s", name, String.valueOf(pid));
  }

  private static int exitCode(Process process) throws InterruptedException {
    assertThat(process.waitFor(CountedWork.HANG_GUARD_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
    return process.exitValue();
  }

  private String errors() throws IOException {
    return Files.readString(folder.resolve("errors.txt"));
  }
}
