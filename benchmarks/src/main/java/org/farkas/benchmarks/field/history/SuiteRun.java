package org.farkas.benchmarks.field.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.JavaSuite;
import org.farkas.benchmarks.field.JavaTools;
import org.jspecify.annotations.NullMarked;

/**
 * The committed suites, built and run in a fresh clone without Farkas.
 *
 * @param builds whether all of them build
 * @param fails whether one that builds has a failing test
 */
@NullMarked
record SuiteRun(boolean builds, boolean fails, double seconds) {
  private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");

  static SuiteRun of(Checkout team) throws IOException {
    Checkout clone = team.cloned();
    // The headers that the project's build generates are sources, so they must be today's.
    Path generated = team.root().resolve(Checkout.OUT + "/generated");
    if (Files.isDirectory(generated)) {
      Command.run(
              clone.root(), Checkout.LIMIT, List.of("cp", "-r", generated.toString(), Checkout.OUT))
          .require("cp");
    }
    return clone.isJava() ? withJunit(clone) : withMake(clone);
  }

  boolean passes() {
    return builds && !fails;
  }

  String label() {
    return fails ? "fails" : builds ? "passes" : "does not build";
  }

  private static SuiteRun withMake(Checkout clone) throws IOException {
    Path tests = clone.root().resolve(Checkout.OUT + "/tests");
    Command build = Command.run(tests, Checkout.LIMIT, List.of("make", "-k"));
    double seconds = build.seconds();
    boolean fails = false;
    for (Path source : clone.committed(".*/tests/test_[^/]*")) {
      Path program = Path.of(source.toString().replaceFirst("\\.\\w+$", ""));
      if (Files.isExecutable(program)) {
        Command run = contained(clone, List.of(), List.of(program.toString()));
        seconds += run.seconds();
        fails |= !run.passed();
      }
    }
    return new SuiteRun(build.passed(), fails, seconds);
  }

  private static SuiteRun withJunit(Checkout clone) throws IOException {
    List<Path> jars =
        Stream.concat(Stream.of(JavaTools.fetch(History.ROOT).junit()), clone.libraries().stream())
            .toList();
    String path = "classes:" + JavaSuite.joined(jars);
    List<String> javac =
        new ArrayList<>(
            List.of(
                BIN.resolve("javac").toString(),
                "-proc:none",
                "-d",
                "classes",
                "-cp",
                path,
                "-sourcepath",
                Checkout.JAVA_SOURCES));
    clone.committed(".*\\.java").forEach(it -> javac.add(it.toString()));
    Command build = Command.run(clone.root(), Checkout.LIMIT, javac);
    if (!build.passed()) {
      return new SuiteRun(false, false, build.seconds());
    }
    Command run =
        contained(
            clone,
            jars,
            List.of(
                BIN.resolve("java").toString(),
                "-ea",
                "-cp",
                path,
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--fail-if-no-tests",
                "--scan-classpath",
                "classes"));
    return new SuiteRun(true, !run.passed(), build.seconds() + run.seconds());
  }

  private static Command contained(Checkout clone, List<Path> readable, List<String> words)
      throws IOException {
    return Command.run(
        clone.root(), Checkout.LIMIT, Command.contained(clone.root(), readable, words));
  }
}
