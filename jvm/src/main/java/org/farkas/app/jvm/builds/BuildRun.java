package org.farkas.app.jvm.builds;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.farkas.base.ToolRun;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a build tool.
 *
 * @param scratch an absolute folder for its output
 * @param environment gets the variables without which the project does not compile
 */
@NullMarked
record BuildRun(Path scratch, Path log, Consumer<String> notes, Map<String, String> environment) {

  private static final Pattern JDK_TOO_OLD =
      Pattern.compile("invalid (source|target) release|release version \\d+ not supported");

  /**
   * Compiles a project with its tests. Tests that do not compile must not stop Farkas, because they
   * may be installed suites that it is about to replace.
   *
   * @param testsFailed occurs in the output if the tests do not compile
   * @param withoutTests the argument that skips their compilation
   */
  ToolRun compile(List<String> command, Path folder, Pattern testsFailed, String withoutTests) {
    List<String> line = new ArrayList<>(command);
    ToolRun run = run(line, folder);
    if (failedWith(run, JDK_TOO_OLD)) {
      environment.put("JAVA_HOME", System.getProperty("java.home"));

      run = run(line, folder);
    }
    if (failedWith(run, testsFailed)) {
      notes.accept("warning: the project's tests do not compile, so Farkas builds it without them");
      line.add(withoutTests);
      run = run(line, folder);
    }
    return run;
  }

  private ToolRun run(List<String> line, Path folder) {
    return new TestCommand(folder, line, environment).run(log);
  }

  private static boolean failedWith(ToolRun run, Pattern message) {
    return !run.succeeded() && message.matcher(run.output()).find();
  }
}
