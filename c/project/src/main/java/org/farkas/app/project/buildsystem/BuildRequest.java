package org.farkas.app.project.buildsystem;

import java.util.List;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * What the user says about the build.
 *
 * @param build a build system, a shell command or {@code none}; empty leaves the choice to Farkas
 * @param preset of CMake; may be empty
 * @param allowUncontained whether a build may run on a system that cannot confine it
 */
@NullMarked
public record BuildRequest(
    String build, String preset, List<String> cmakeArguments, boolean allowUncontained) {

  /**
   * Checks it.
   *
   * @throws DiagnosticException if it names two builds, or a variable without {@code -D}
   */
  public BuildRequest {
    if ((!preset.isEmpty() || !cmakeArguments.isEmpty()) && !build.matches("|cmake")) {
      throw DiagnosticException.user(
          "bad-option",
          "--preset and --cmake-arg are for CMake, but --build names another build",
          "remove one of the options");
    }
    for (String argument : cmakeArguments) {
      if (argument.matches("(?s)\\w+(:\\w+)?=.*")) {
        throw DiagnosticException.user(
            "bad-option",
            "'%s' is no argument of CMake".formatted(argument),
            "write -D" + argument);
      }
    }
  }

  boolean namesCmake() {
    return build.equals("cmake") || !preset.isEmpty() || !cmakeArguments.isEmpty();
  }

  /** Whether the user has asked for a build, which then runs with the user's rights. */
  public boolean namesBuild() {
    return namesCmake() || !build.matches("|none");
  }
}
