package org.farkas.benchmarks.field;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * An entry of the manifest. Paths are relative to the working copy.
 *
 * @param repository {@code owner/name}, which is also the working copy's path in the field folder
 * @param embedded whether {@code --board} measures it
 * @param whole whether {@code --whole} measures it
 * @param sources the folders and files that hold the main sources; {@code files} come from them
 * @param files the source files that are measured without {@code --whole}; there may be none
 */
@NullMarked
public record CodeBase(
    String repository,
    String commit,
    String language,
    String set,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean embedded,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean whole,
    List<String> sources,
    List<String> files) {

  /** Returns the working copy in the field folder, if it is there and at the right commit. */
  public Path workingCopy(Path folder) throws IOException {
    Path project = folder.resolve(repository);
    if (!Files.isDirectory(project)) {
      throw new IOException(
          project + " is missing; prepare it as docs/internals/benchmarks.md describes");
    }
    List<String> diff = List.of("git", "diff", "--quiet", "--diff-filter=AM", commit, "--");
    if (!Command.run(project, Duration.ofMinutes(1), diff).passed()) {
      throw new IOException(project + " differs from commit " + commit + "; check it out");
    }
    return project.toRealPath();
  }

  CodeBase withFiles(List<String> chosen) {
    return new CodeBase(repository, commit, language, set, embedded, whole, sources, chosen);
  }

  /** Whether a set of whole code bases can have this name. */
  public static boolean isSet(String name) {
    return name.matches("known|work|blind|large|(round|funnel)\\d+");
  }

  public boolean isIn(String name) {
    return set.equals(name) || (name.equals("known") && set.matches("work|blind"));
  }
}
