package org.farkas.jvm.trial;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.run.ProjectJvm;
import org.jspecify.annotations.NullMarked;

/**
 * Test classes, and what their runs showed.
 *
 * @param sources by path from the root of the test sources
 * @param problems the compiler's errors; with any, nothing was run
 */
@NullMarked
public record Suite(Map<String, String> sources, List<Javac.Problem> problems, List<Test> tests) {
  public static final String FINDINGS_SUFFIX = "FindingsTest";
  public static final Suite EMPTY = new Suite(Map.of(), List.of(), List.of());

  /**
   * A test method.
   *
   * @param result of a run that failed, if one did; else of the first. A disabled test has crashed.
   * @param covered the goals that it covers in every run, and that the suite covers in each JVM
   * @param onProjectJdk its failure there, if it passes on Farkas's JDK
   */
  public record Test(
      String className,
      String method,
      Messages.Result result,
      BitSet covered,
      Optional<ProjectJvm.Failure> onProjectJdk) {
    public boolean showsFault() {
      return className.endsWith(FINDINGS_SUFFIX);
    }

    public boolean failed() {
      return (result.end() != Messages.End.RETURNED && !disabled()) || onProjectJdk.isPresent();
    }

    public boolean disabled() {
      return result.detail().equals(DISABLED);
    }

    /** Its name for users, with the simple name of its class. */
    public String title() {
      return className.substring(className.lastIndexOf('.') + 1) + "." + method;
    }

    public String path() {
      return className.replaceFirst("(?<=Test)\\$.*", "").replace('.', '/') + ".java";
    }

    /** Why it failed. */
    public String failure() {
      Messages.Thrown thrown = result.thrown();
      return onProjectJdk
          .map(each -> failure(each.type(), each.message()))
          .orElseGet(
              () ->
                  thrown == null
                      ? "the code " + result.detail()
                      : failure(thrown.type(), thrown.message()));
    }

    private static String failure(String type, String message) {
      return type.matches("org\\.(opentest4j|junit)\\..*") ? message : type + ": " + message;
    }

    /** The line of the test class in which it failed. */
    public Optional<Integer> line() {
      return onProjectJdk
          .map(ProjectJvm.Failure::line)
          .or(
              () ->
                  Stream.ofNullable(result.thrown())
                      .flatMap(thrown -> thrown.frames().stream())
                      .filter(frame -> frame.className().equals(className))
                      .map(Messages.Frame::line)
                      .findFirst());
    }
  }

  /** A line of each test class. The suites of earlier versions lack it, and are not varied. */
  public static final String VARIED = "// Tried with many dates, locales and time zones.";

  static final String DISABLED = "is disabled";
}
