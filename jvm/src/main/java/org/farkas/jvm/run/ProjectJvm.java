package org.farkas.jvm.run;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Probes;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.agent.TestLibraries;
import org.farkas.jvm.agent.container.Attempt;
import org.farkas.jvm.agent.container.ContainedCommand;
import org.farkas.jvm.agent.container.JvmFolders;
import org.farkas.jvm.agent.container.PortableRunner;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Runs compiled tests under JaCoCo's probes on the project's JDK. They are contained but have no
 * guards, so they must have passed those on Farkas's JDK.
 */
@NullMarked
public final class ProjectJvm {
  /** The last resort against a test that ends on Farkas's JDK but not on this one. */
  private static final long MAX_SILENCE_SECONDS = 60;

  private final Launcher launcher;
  private final Path home;
  private final Messages.Setup setup;
  private final List<Path> libraries;
  private final List<String> options;

  /** The probes that a test hit, and why it did not pass. */
  public record Run(BitSet probes, Optional<Failure> failure) {}

  /**
   * A test that failed on the project's JDK.
   *
   * @param line in the test class; 0 if unknown
   * @param actual the string that a failed {@code assertEquals} got
   */
  public record Failure(String type, String message, int line, Optional<String> actual) {}

  ProjectJvm(
      Launcher launcher,
      Path home,
      Messages.Setup setup,
      List<Path> libraries,
      List<String> options) {
    this.launcher = launcher;
    this.home = home;
    this.setup = setup;
    this.libraries = libraries;
    this.options = options;
  }

  /** Runs all tests, in as many JVMs as it takes. */
  public List<Run> runAll(List<Messages.RunTest> tests) {
    List<Run> runs = new ArrayList<>();
    try {

      while (runs.size() < tests.size()) {
        runs.addAll(runSome(tests.subList(runs.size(), tests.size())));
        if (runs.size() < tests.size()) {
          Failure lost =
              new Failure(
                  "no result", "the test ends its JVM, or does not end", 0, Optional.empty());
          runs.add(new Run(new BitSet(), Optional.of(lost)));
        }
      }
    } catch (IOException e) {
      throw notStarted(String.valueOf(e.getMessage()));
    }
    return runs;
  }

  private void writeClasses(Path folder) throws IOException {
    Map<String, byte[]> classes = new HashMap<>(setup.tests());
    String runner = Type.getInternalName(PortableRunner.class);
    SimpleRemapper hooks =
        new SimpleRemapper(Opcodes.ASM9, Type.getInternalName(Probes.class), runner);
    setup
        .classes()
        .forEach(
            (name, bytes) -> {
              ClassWriter writer = new ClassWriter(0);
              new ClassReader(bytes).accept(new ClassRemapper(writer, hooks), 0);
              classes.put(name, writer.toByteArray());
            });
    write(classes, folder);
  }

  private static void write(Map<String, byte[]> classes, Path folder) throws IOException {
    for (Map.Entry<String, byte[]> each : classes.entrySet()) {
      Path file = folder.resolve(each.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, each.getValue());
    }
  }

  /** A JVM that waits for suites. It can read the folder for their classes. */
  private record Server(Process process, Supervisor supervisor, Path classes, Path errors)
      implements Closeable {
    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }

  /** Runs tests up to the first that ends the JVM. */
  private List<Run> runSome(List<Messages.RunTest> tests) throws IOException {
    List<Object> kind = launcher.kind(Environment.SEARCH, setup.tests());
    Optional<Server> warm = launcher.tools().take(kind, Server.class);
    Server server = warm.isPresent() ? warm.get() : start();
    Path folder = Files.createTempDirectory(server.classes(), "suite");
    writeClasses(folder);
    List<Run> runs = new ArrayList<>();
    boolean started = false;
    CompletableFuture<Boolean> timer = timer(server);
    try {
      DataOutputStream out = new DataOutputStream(server.process().getOutputStream());
      out.writeUTF(folder.toString());
      out.writeInt(tests.size());
      for (Messages.RunTest each : tests) {
        out.writeUTF(each.className());
        out.writeUTF(each.method());
      }
      out.flush();
      DataInputStream in = new DataInputStream(server.process().getInputStream());
      started = in.readInt() == PortableRunner.MARK;
      while (started && runs.size() < tests.size()) {
        var _ = server.supervisor().takeRefused();
        out.write(0);
        out.flush();
        if (in.readInt() != PortableRunner.MARK) {
          break;
        }
        Run run = readRun(in);
        runs.add(
            new Run(
                run.probes(),
                server.supervisor().takeRefused().map(ProjectJvm::failure).or(run::failure)));
        timer.complete(false);
        timer = timer(server);
      }
    } catch (IOException | IllegalArgumentException _) {
      // the output ends with the JVM
    }
    timer.complete(false);
    if (runs.size() == tests.size()) {
      launcher.tools().keep(kind, server);
      return runs;
    }
    server.close();
    if (warm.isPresent()) {
      return runSome(tests);
    }
    if (!started) {
      throw notStarted(
          Files.readAllLines(server.errors(), StandardCharsets.ISO_8859_1).stream()
              .findFirst()
              .orElse("it ended with code " + server.process().exitValue()));
    }
    return runs;
  }

  private static Failure failure(Attempt refused) {
    String action = refused.kind() == Attempt.Kind.CHANGE ? StopReasons.FILE : StopReasons.PROCESS;
    return new Failure("refused by the sandbox", "the code " + action, 0, Optional.empty());
  }

  /** Ends the JVM unless it is completed in time. */
  private static CompletableFuture<Boolean> timer(Server server) {
    CompletableFuture<Boolean> late =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(true, MAX_SILENCE_SECONDS, TimeUnit.SECONDS);
    var _ =
        late.thenAccept(
            it -> {
              if (it) {
                server.process().destroyForcibly();
              }
            });
    return late;
  }

  private Server start() throws IOException {
    Path classes = Files.createTempDirectory(launcher.scratch(), "classes");
    String runner = Type.getInternalName(PortableRunner.class);
    try (InputStream in = PortableRunner.class.getResourceAsStream("/" + runner + ".class")) {
      byte[] bytes = Objects.requireNonNull(in).readAllBytes();
      bytes[7] = Opcodes.V1_8; // the major version
      write(Map.of(runner, bytes), classes);
    }
    String shared =
        "(%s|%s).*"
            .formatted(
                PortableRunner.class.getName(),
                String.join("|", TestLibraries.packagesFor(setup.topClass())));
    Path errors = Files.createTempFile(launcher.scratch(), "errors", "");
    JvmFolders folders = launcher.newFolders(Environment.SEARCH);
    List<Path> classPath =
        Stream.of(Stream.of(classes), setup.classPath().stream().map(Path::of), libraries.stream())
            .flatMap(each -> each)
            .toList();
    List<Path> readable = Stream.concat(classPath.stream(), Jdk.filesOf(home).stream()).toList();
    Supervisor supervisor = new Supervisor(folders, readable, /* asksChild= */ false);
    List<String> arguments =
        Stream.of(
                supervisor.arguments(readable),
                List.of(
                    Boolean.toString(launcher.missingProtection().isPresent()),
                    home.resolve("bin/java").toString(),
                    "-XX:+DisplayVMOutputToStderr",
                    "-ea"),
                launcher.options(Environment.SEARCH, folders),
                options,
                List.of("-cp", Launcher.joined(classPath.stream()), PortableRunner.class.getName()),
                List.of(shared))
            .flatMap(List::stream)
            .toList();
    ProcessBuilder command =
        launcher.command(
            Stream.concat(
                    launcher.options(Environment.SEARCH, folders).stream(),
                    Launcher.OWN_JDK_OPTIONS.stream())
                .toList(),
            List.of(),
            ContainedCommand.class,
            arguments,
            folders);
    return new Server(
        supervisor.start(command.redirectError(errors.toFile())), supervisor, classes, errors);
  }

  private Run readRun(DataInputStream in) throws IOException {
    Optional<Failure> failure = in.readBoolean() ? Optional.of(readFailure(in)) : Optional.empty();
    BitSet probes = new BitSet();
    for (int classes = in.readInt(); classes > 0; classes--) {
      Integer offset = setup.probeOffsets().get(in.readUTF());
      byte[] hits = in.readNBytes(in.readInt());
      for (int i = 0; offset != null && i < hits.length; i++) {
        probes.set(offset + i, hits[i] != 0);
      }
    }
    return new Run(probes, failure);
  }

  private static Failure readFailure(DataInputStream in) throws IOException {
    String type = in.readUTF();
    String message = in.readUTF();
    int line = in.readInt();
    boolean known = in.readBoolean();
    Optional<String> actual =
        Optional.of(in.readUTF())
            .filter(each -> known && each.length() < PortableRunner.MAX_TEXT_LENGTH);
    return new Failure(type, message, line, actual);
  }

  private DiagnosticException notStarted(String reason) {
    return DiagnosticException.resources(
        "tool-not-started",
        "cannot run the tests on the project's JDK in %s: %s".formatted(home, reason),
        "check that its bin/java runs, or build the project with another JDK");
  }
}
