package org.farkas.app.project.buildsystem;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.project.sources.SourceFile;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * What a project's build compiles.
 *
 * @param taken the command or the database, as reports name it
 * @param inputs its compilations in any language, with absolute paths in the project; a file may
 *     have several
 * @param problem why files may be missing
 * @param others the project's other builds, each as the argument that chooses it
 * @param products by target, a text that changes with what it links and with the sources that
 *     Farkas does not read; and a key for each of its other sources. Empty if the build does not
 *     say.
 */
@NullMarked
public record BuildDescription(
    Origin origin,
    String taken,
    List<SourceFile> inputs,
    Optional<Problem> problem,
    List<String> others,
    Map<String, String> products) {
  /** Stands between a target and its source in a key of {@link #products}. */
  public static final String COMPILES = "\0";

  /** Stands in a text of {@link #products} for a source that only a full build makes. */
  public static final String NOT_GENERATED = "(not generated)";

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

  static BuildDescription of(Origin origin, String taken, List<SourceFile> inputs) {
    return new BuildDescription(origin, taken, inputs, Optional.empty(), List.of(), Map.of());
  }

  /** The compilations of C and C++ sources. */
  public List<SourceFile> compilations() {
    return inputs.stream().filter(each -> isTestable(each.file())).toList();
  }

  /** Without a build, the only input is the file that the user names, which may be a header. */
  private boolean isTestable(Path input) {
    return FileKind.SOURCE.has(input)
        || (origin == Origin.NO_BUILD && FileKind.isIncluded(input.toString()));
  }

  /** The files that it compiles besides those, such as C++ modules and assembly. */
  public List<Path> otherSources() {
    return inputs.stream().map(SourceFile::file).filter(each -> !isTestable(each)).toList();
  }

  public BuildDescription failing(String cause, String advice) {
    return new BuildDescription(
        origin, taken, inputs, Optional.of(new Problem(cause, advice)), others, products);
  }

  BuildDescription besides(List<String> builds) {
    return new BuildDescription(
        origin,
        taken,
        inputs,
        problem,
        Stream.concat(others.stream(), builds.stream()).toList(),
        products);
  }

  BuildDescription making(Map<String, String> made) {
    return new BuildDescription(origin, taken, inputs, problem, others, made);
  }

  /** Whether the files that it does not name are known to be no part of the build. */
  public boolean isComplete() {
    return problem.isEmpty() && origin != Origin.NO_BUILD && origin != Origin.TURNED_OFF;
  }
}
