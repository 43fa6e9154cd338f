package org.farkas.app.jvm.existing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The errors that Maven or Gradle has printed. A build that goes on after them may exit with 0. */
@NullMarked
record BuildOutput(String text) {
  private static final Pattern COMPILER =
      Pattern.compile(
          "Failed to execute goal \\S+:(?:testC|c)ompile |Execution failed for task"
              + " '\\S*:compile\\w*'");
  private static final Pattern STEP =
      Pattern.compile(
          "Failed to execute goal (?:\\S+ \\(\\S+\\) )?on project ([^\\s:]+)"
              + "|Execution failed for task '(\\S+)'[^\\n]*+(?!\\s+> There were failing tests)");
  private static final Pattern TESTS =
      Pattern.compile("There (are|were) (test failures|failing tests)|BUILD FAIL");

  /** What was appended to a log after some bytes. */
  static BuildOutput of(Path log, long skippedBytes) throws IOException {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(skippedBytes);
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return new BuildOutput(text.replaceAll("\u001b\\[[0-9;]*m", ""));
    }
  }

  boolean compilerFailed() {
    return COMPILER.matcher(text).find();
  }

  /** The modules and tasks whose build failed, other than by a test that ended. */
  List<String> failedSteps() {
    return STEP.matcher(text)
        .results()
        .map(each -> each.group(1) == null ? "task " + each.group(2) : "module " + each.group(1))
        .distinct()
        .toList();
  }

  boolean hasFailures() {
    return TESTS.matcher(text).find() || STEP.matcher(text).find();
  }
}
