package org.farkas.app.project.sources;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A library or program of a build.
 *
 * @param name empty if it is unknown
 */
@NullMarked
public record BuildTarget(String name, Kind kind) {
  public static final BuildTarget UNKNOWN = new BuildTarget("", Kind.UNKNOWN);

  /** CMake and Meson name the folder of an object file after its target. */
  private static final Pattern OBJECT_FOLDER = Pattern.compile("(?:^|/)([^/]+)\\.(?:dir|p)/");

  private static final Pattern TEST_NAME =
      Pattern.compile(
          "(?i).*(?<!la|at|con|pro|fas)test.*|(.*[-_.])?(check|spec|smoke)s?([-_.\\d].*)?");

  private static final Pattern EXAMPLE_NAME =
      Pattern.compile("(?i)(.*[-_.])?(example|sample|demo|bench(mark)?|fuzz(er)?)s?([-_.\\d].*)?");

  /** What a target is for. */
  public enum Kind {
    LIBRARY,
    PROGRAM,
    EXAMPLE,
    TEST,
    /** Code of another project. */
    DEPENDENCY,
    UNKNOWN
  }

  /** A program, which its name may show to be a test or an example. */
  public static BuildTarget ofProgram(String name) {
    if (TEST_NAME.matcher(name).matches()) {
      return new BuildTarget(name, Kind.TEST);
    }
    return new BuildTarget(
        name, EXAMPLE_NAME.matcher(name).matches() ? Kind.EXAMPLE : Kind.PROGRAM);
  }

  /** The name that the path of an object file gives its target; empty if it gives none. */
  public static String nameIn(String object) {
    return OBJECT_FOLDER.matcher(object).results().map(it -> it.group(1)).findFirst().orElse("");
  }

  /** The target of an object file, if only its path is known. */
  public static BuildTarget ofObject(String object) {
    BuildTarget target = ofProgram(nameIn(object));
    return target.kind == Kind.PROGRAM ? new BuildTarget(target.name, Kind.UNKNOWN) : target;
  }

  /** Whether it is part of what the project delivers, as far as is known. */
  public boolean isProduct() {
    return kind != Kind.TEST && kind != Kind.EXAMPLE;
  }
}
