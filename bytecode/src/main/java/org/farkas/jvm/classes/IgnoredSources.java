package org.farkas.jvm.classes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.GitIgnore;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which files in a folder of a build come from sources that Git ignores. The folder itself is
 * always ignored, so it says nothing about them.
 */
@NullMarked
public final class IgnoredSources {
  private static final List<String> MODULE_MARKERS =
      List.of("pom.xml", "build.gradle", "build.gradle.kts", "src");

  private final Map<String, List<Path>> byName;
  private final Set<Path> unignored;

  /** Lists the module around a folder of classes or resources, without the output of its build. */
  public IgnoredSources(Path built) {
    List<Path> files = new ArrayList<>();
    Optional<Path> module =
        ProjectFiles.upwards(built)
            .skip(1)
            .filter(it -> MODULE_MARKERS.stream().map(it::resolve).anyMatch(Files::exists))
            .findFirst();
    module.ifPresent(
        root ->
            ProjectFiles.walk(
                root,
                it -> it.equals(root) || !(built.startsWith(it) || it.endsWith(".git")),
                it -> files.add(root.relativize(it))));
    byName = files.stream().collect(Collectors.groupingBy(it -> String.valueOf(it.getFileName())));
    unignored = new HashSet<>(module.map(it -> GitIgnore.unignored(it, files)).orElse(List.of()));
  }

  /** Whether all sources of a resource are ignored, and there is one. */
  public boolean hasResource(String name) {
    return areIgnored(Stream.of(name));
  }

  /** The same for a class with this binary name. */
  public boolean hasClass(String name) {
    String path = name.replaceFirst("\\$.*", "").replace('.', '/');
    return areIgnored(Stream.of(".java", ".kt", ".groovy").map(path::concat));
  }

  private boolean areIgnored(Stream<String> names) {
    List<Path> sources =
        names
            .flatMap(
                name ->
                    byName.getOrDefault(name.replaceFirst(".*/", ""), List.of()).stream()
                        .filter(it -> it.endsWith(name)))
            .toList();
    return !sources.isEmpty() && sources.stream().noneMatch(unignored::contains);
  }
}
