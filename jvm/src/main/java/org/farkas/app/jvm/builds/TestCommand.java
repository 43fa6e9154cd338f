package org.farkas.app.jvm.builds;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.base.Activity;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/**
 * How a build runs its tests.
 *
 * @param root the real folder of the whole build, where the command runs
 * @param words the usual command, which goes on after a module has failed
 * @param environment what the compilation has needed
 */
@NullMarked
public record TestCommand(Path root, List<String> words, Map<String, String> environment) {
  private static final long TIMEOUT_MILLIS = 30 * 60_000;

  /** Runs it, and keeps its output in a file. */
  public ToolRun run(Path log) {
    // In the C locale, a JDK before 18 reads sources and file names as ASCII. The optimising
    // compiler only delays a short build, but javac needs more stack without it.
    List<String> line =
        new ArrayList<>(
            List.of(
                "env",
                "LC_ALL=C.UTF-8",
                "MAVEN_OPTS=-XX:TieredStopAtLevel=1 -Xss64m "
                    + System.getenv().getOrDefault("MAVEN_OPTS", "")));
    environment.forEach((name, value) -> line.add(name + "=" + value));
    line.addAll(words);
    try (var _ = Activity.BUILD.start()) {
      ToolRun run = ToolRun.run(line, root, Path.of("/dev/null"), log, TIMEOUT_MILLIS);
      return new ToolRun(run.exitCode(), run.output().replaceAll("\u001b\\[[0-9;]*m", ""));
    }
  }

  /** The same with other goals and options in place of {@code test}. */
  public TestCommand with(List<String> goals) {
    List<String> line = new ArrayList<>(words);
    int at = line.indexOf("test");
    line.remove(at);
    line.addAll(at, goals);
    return new TestCommand(root, line, environment);
  }
}
