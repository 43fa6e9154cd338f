package org.farkas.benchmarks.field;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jacoco.core.tools.ExecFileLoader;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the tests of one Java source file with javac, JUnit, JaCoCo's agent and PIT.
 *
 * @param libraries the class path, with the subject and without JUnit
 * @param folder the working folder of all processes, which also gets their results and logs
 * @param java the program that runs the tests
 */
@NullMarked
public record JavaSuite(
    JavaTools tools, ClassFiles subject, List<Path> libraries, Path folder, Path java) {
  private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");
  static final Path OWN_JAVA = BIN.resolve("java");
  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  public JavaSuite(JavaTools tools, ClassFiles subject, List<Path> libraries, Path folder) {
    this(tools, subject, libraries, folder, OWN_JAVA);
  }

  /**
   * The result of a test run.
   *
   * @param failure what went wrong; empty if the tests compile and pass
   * @param branches the branches that JaCoCo's agent saw, also in a run that failed
   */
  public record Outcome(Optional<String> failure, long branches) {}

  /** Counts of PIT's mutants. Those that time out or exhaust the memory count as killed. */
  public record Mutants(long killed, long covered, long total, List<Survivor> survivors) {}

  public static String joined(List<Path> paths) {
    return paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns the test sources that Farkas delivered for a class, without its findings tests. */
  public static List<Path> sources(Path out, String name) throws IOException {
    return JavaProject.files(out.resolve(name).resolve("tests")).stream()
        .filter(each -> each.toString().endsWith(".java"))
        .filter(each -> !each.endsWith(name.replace('.', '/') + "FindingsTest.java"))
        .toList();
  }

  /** Returns the file in which {@link #test} leaves the probes of JaCoCo's agent. */
  public Path probes() {
    return folder.resolve("jacoco.exec");
  }

  /** Compiles and runs some test sources. Each of the two steps has the time limit. */
  public Outcome test(List<Path> sources, Duration limit) throws IOException {
    if (sources.isEmpty()) {
      return new Outcome(Optional.empty(), 0);
    }
    Path testClasses = testClasses();
    String classPath =
        joined(Stream.concat(Stream.of(tools.junit(), testClasses), libraries.stream()).toList());
    Command compiled =
        run(
            "javac",
            limit,
            List.of(
                "-J" + QUICK_START, "-proc:none", "--release", String.valueOf(subject.release())),
            List.of("-d", testClasses.toString(), "-cp", classPath),
            sources.stream().map(Path::toString).toList());
    if (!compiled.passed()) {
      return failed(compiled, "the suite does not compile", 0);
    }
    Path probes = probes();
    String agent =
        "-javaagent:%s=append=false,destfile=%s,includes=%s"
            .formatted(tools.agent(), probes.getFileName(), String.join(":", subject.names()));
    Command tested =
        run(
            "java",
            limit,
            testJvmOptions(),
            List.of(agent, "-cp", classPath, "org.junit.platform.console.ConsoleLauncher"),
            List.of("execute", "--details=summary", "--scan-classpath", testClasses.toString()));
    ExecFileLoader loader = new ExecFileLoader();
    if (Files.exists(probes)) {
      loader.load(probes.toFile());
    }
    long branches = subject.branches(loader.getExecutionDataStore()).part();
    return tested.passed()
        ? new Outcome(Optional.empty(), branches)
        : failed(tested, "the suite fails", branches);
  }

  /**
   * Runs the tests that {@link #test} has compiled, with other classes in place of the subject's.
   *
   * @param names a pattern for the names of the test classes
   */
  public boolean passesWith(Path classes, String names, Duration limit) throws IOException {
    Path own = Files.createTempDirectory(folder, "changed");
    Command.run(folder, limit, List.of("cp", "-R", classes + "/.", own.toString())).require("cp");
    String classPath =
        joined(
            Stream.concat(Stream.of(tools.junit(), testClasses(), own), libraries.stream())
                .toList());
    return run(
            "java",
            limit,
            testJvmOptions(),
            List.of("-cp", classPath, "org.junit.platform.console.ConsoleLauncher", "execute"),
            List.of("--details=summary", "-n", names, "--scan-classpath", testClasses().toString()))
        .passed();
  }

  /**
   * Runs PIT's default mutators against the suites that {@link #test} has compiled, without the
   * findings tests. Before that call, it only counts the mutants.
   *
   * @param perClass the most mutants of one class, which PIT spaces evenly
   * @return empty if PIT fails or reaches the time limit
   */
  public Optional<Mutants> mutate(int perClass, Duration limit) throws IOException {
    Path mutable = folder.resolve("subject");
    subject.writeTo(mutable);
    // PIT comes last, because it brings a commons-lang3 of its own.
    Files.write(
        folder.resolve("class-path.txt"),
        Stream.of(List.of(tools.junit(), testClasses(), mutable), libraries, tools.pit())
            .flatMap(List::stream)
            .map(Path::toString)
            .toList());
    // Without a generated suite, the name would select the project's own tests.
    Path compiled = testClasses();
    List<String> suites =
        subject.topLevelNames().stream()
            .map(name -> name + "Test")
            .map(
                it -> Files.exists(compiled.resolve(it.replace('.', '/') + ".class")) ? it : "none")
            .toList();
    Command mutated =
        run(
            "java",
            limit,
            List.of(QUICK_START, "-cp", joined(tools.pit())),
            List.of("org.pitest.mutationtest.commandline.MutationCoverageReport"),
            List.of(
                "--includeLaunchClasspath=false",
                "--classPathFile=class-path.txt",
                "--mutableCodePaths=" + mutable,
                "--sourceDirs=.",
                "--reportDir=pit",
                "--outputFormats=CSV",
                "--failWhenNoMutations=false",
                "--skipFailingTests=true",
                "--features=+CLASSLIMIT(limit[%d])".formatted(perClass),
                "--jvmArgs=" + String.join(",", testJvmOptions()),
                "--targetClasses=" + String.join(",", subject.names()),
                "--targetTests=" + String.join(",", suites)));
    return mutated.passed()
        ? Optional.of(count(folder.resolve("pit/mutations.csv")))
        : Optional.empty();
  }

  /** Reads PIT's report, whose third column is the mutator, then method, line and status. */
  private static Mutants count(Path report) throws IOException {
    List<String> rows = Files.exists(report) ? Files.readAllLines(report) : List.of();
    List<String> states = rows.stream().map(row -> row.split(",", -1)[5]).toList();
    return new Mutants(
        states.stream().filter(List.of("KILLED", "TIMED_OUT", "MEMORY_ERROR")::contains).count(),
        states.stream().filter(each -> !each.equals("NO_COVERAGE")).count(),
        states.size(),
        rows.stream()
            .map(row -> row.split(",", -1))
            .filter(cells -> cells[5].equals("SURVIVED"))
            .map(
                cells ->
                    new Survivor(Integer.parseInt(cells[4]), cells[2].replaceFirst(".*\\.", "")))
            .toList());
  }

  private Path testClasses() throws IOException {
    return Files.createDirectories(folder.resolve("classes"));
  }

  private List<String> testJvmOptions() {
    // Mockito cannot attach its agent in the sandbox, and its Byte Buddy may predate this JDK.
    Stream<String> agents =
        libraries.stream()
            .filter(jar -> String.valueOf(jar.getFileName()).startsWith("byte-buddy-agent"))
            .limit(1)
            .map(jar -> "-javaagent:" + jar);
    return Stream.concat(
            Stream.of(
                "-ea",
                // JDK 17 fails to read the control groups of the sandbox.
                "-XX:-UseContainerSupport",
                QUICK_START,
                "-Djava.awt.headless=true",
                "-Duser.home=" + folder,
                "-Dnet.bytebuddy.experimental=true"),
            agents)
        .toList();
  }

  private static Outcome failed(Command command, String what, long branches) {
    boolean late = command.status() == Command.TIMED_OUT;
    return new Outcome(Optional.of(late ? "the suite reached the time limit" : what), branches);
  }

  /** Runs a tool of the JDK, and keeps its output in the folder. */
  private Command run(
      String tool, Duration limit, List<String> first, List<String> second, List<String> third)
      throws IOException {
    List<String> words =
        Stream.of(
                List.of((tool.equals("java") ? java : BIN.resolve(tool)).toString()),
                first,
                second,
                third)
            .flatMap(List::stream)
            .toList();
    List<Path> readable =
        Stream.of(List.of(tools.junit(), tools.agent()), tools.pit(), libraries)
            .flatMap(List::stream)
            .toList();
    Command command =
        Command.run(
            folder,
            limit,
            tool.equals("java") ? Command.contained(folder, readable, words) : words);
    Files.writeString(Files.createTempFile(folder, tool, ".log"), command.output());
    return command;
  }
}
