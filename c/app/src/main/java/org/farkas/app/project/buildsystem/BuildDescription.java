package org.farkas.app.project.buildsystem;

import java.util.List;
import java.util.Optional;
import org.farkas.app.project.sources.SourceFile;
import org.jspecify.annotations.NullMarked;

/**
 * What a project's build compiles.
 *
 * @param taken the command or the database, as reports name it
 * @param compilations with absolute paths in the project; a file may have several
 * @param problem why files may be missing
 * @param others the project's other builds, each as the argument that chooses it
 */
@NullMarked
public record BuildDescription(
    Origin origin,
    String taken,
    List<SourceFile> compilations,
    Optional<Problem> problem,
    List<String> others) {
  /** Where a description comes from. */
  public enum Origin {
    /** The project has no build that Farkas knows. */
    NO_BUILD,
    /** The user has said that no build may run. */
    TURNED_OFF,
    /** The project is built only as part of another. */
    COMPONENT,
    DATABASE,
    CMAKE,
    MESON,
    /** The calls of the compiler by a command. */
    RECORDED
  }

  /**
   * What is wrong with a build.
   *
   * @param cause a clause that can follow "because"
   * @param advice whole sentences
   */
  public record Problem(String cause, String advice) {}

  static BuildDescription of(Origin origin, String taken, List<SourceFile> compilations) {
    return new BuildDescription(origin, taken, compilations, Optional.empty(), List.of());
  }

  public BuildDescription failing(String cause, String advice) {
    return new BuildDescription(
        origin, taken, compilations, Optional.of(new Problem(cause, advice)), others);
  }

  BuildDescription besides(List<String> builds) {
    return new BuildDescription(origin, taken, compilations, problem, builds);
  }

  /** Whether the files that it does not name are known to be no part of the build. */
  public boolean isComplete() {
    return problem.isEmpty() && origin != Origin.NO_BUILD && origin != Origin.TURNED_OFF;
  }
}
