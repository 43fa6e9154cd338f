package org.farkas.app.project.buildsystem;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.base.ProjectFiles;
import org.farkas.job.Suggestions;
import org.jspecify.annotations.NullMarked;

/** Finds the Git submodules that a clone has not fetched. */
@NullMarked
final class Submodules {
  private static final Pattern PATH =
      Pattern.compile("(?m)^\\s*path\\s*=\\s*\"?([^\\p{Cntrl}\"]*[^\\p{Cntrl} \"])");

  private Submodules() {}

  /** A warning about the empty submodules of the repository around a folder. */
  static Optional<String> warning(Path home) {
    List<String> empty =
        ProjectFiles.upwards(home)
            .flatMap(
                folder ->
                    PATH.matcher(
                            ProjectFiles.text(
                                folder.resolve(".gitmodules"), StandardCharsets.UTF_8))
                        .results()
                        .map(it -> it.group(1))
                        .filter(
                            it ->
                                Files.isDirectory(folder.resolve(it))
                                    && ProjectFiles.entries(folder.resolve(it)).isEmpty()))
            .toList();
    return empty.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: the %s %s %s empty. If headers are missing, run: git submodule update --init"
                .formatted(
                    empty.size() == 1 ? "submodule" : "submodules",
                    Suggestions.listing(empty),
                    empty.size() == 1 ? "is" : "are"));
  }
}
