package org.farkas.benchmarks.field.existing;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Properties;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;

/** The shell commands that build and run a project's own tests, as its working copy gives them. */
@NullMarked
record TestCommands(Path project, String build, String test) {
  static final String FILE = "field-tests.properties";

  /** The limit for building and running the tests once. */
  static final Duration LIMIT = Duration.ofMinutes(3);

  private static final String TIME = "test-nanos.txt";

  static TestCommands read(Path project) throws IOException {
    Properties lines = new Properties();
    try (Reader reader = Files.newBufferedReader(project.resolve(FILE))) {
      lines.load(reader);
    }
    String build = lines.getProperty("build", "");
    String test = lines.getProperty("test", "");
    if (build.isBlank() || test.isBlank()) {
      throw new IOException(project.resolve(FILE) + " needs the lines build= and test=");
    }
    return new TestCommands(project, build, test);
  }

  /**
   * Returns one command that builds and tests the project in its working folder. It has no network
   * and cannot change the working copy.
   *
   * @param folder gets the script, and the time for {@link #seconds}
   */
  String joined(Path folder) throws IOException {
    Path script = Files.createDirectories(folder).resolve("tests.sh");
    Files.writeString(
        script,
        """
        (%s
        ) || exit
        start=$(date +%%s%%N)
        (%s
        ) || exit
        echo $(($(date +%%s%%N) - start)) >%s
        """
            .formatted(build, test, quoted(folder.resolve(TIME))));
    return "bwrap --unshare-net --die-with-parent --dev-bind / / --ro-bind %1$s %1$s sh %2$s"
        .formatted(quoted(project), quoted(script));
  }

  /** Returns the time of the test phase; nothing if the build or a test has failed. */
  static OptionalDouble seconds(Path folder) throws IOException {
    Path time = folder.resolve(TIME);
    return Files.exists(time)
        ? OptionalDouble.of(Long.parseLong(Files.readString(time).strip()) / 1e9)
        : OptionalDouble.empty();
  }

  /** Returns the place of the copy that {@link #runInCopy} makes. */
  Path copy(Path folder) {
    return folder.resolve("tree").resolve(project.getFileName());
  }

  /** Runs the commands without Farkas, and returns {@link #seconds}. */
  OptionalDouble runInCopy(Path folder, Map<String, String> variables) throws IOException {
    Path copy = Files.createDirectories(copy(folder));
    String tar = "tar -C \"$0\" --exclude=.git -cf - . | tar -xf -";
    Command.run(copy, LIMIT, List.of("sh", "-c", tar, project.toString())).require("copying");
    Command run = Command.run(copy, LIMIT, variables, List.of("sh", "-c", joined(folder)));
    Files.writeString(folder.resolve("tests.log"), run.output());
    return seconds(folder);
  }

  static String quoted(Path path) {
    return "'" + path.toString().replace("'", "'\\''") + "'";
  }
}
