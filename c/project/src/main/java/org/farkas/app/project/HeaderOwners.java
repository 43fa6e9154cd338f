package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.job.project.FileFilter;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Which C++ source file a header belongs to: the one with its name, which can build its objects.
 */
@NullMarked
final class HeaderOwners {
  private final FileFilter filter;
  private final Set<String> chosen;

  /** The names of the source files that only {@code --include} leaves out. */
  private final Set<String> others;

  HeaderOwners(FileFilter filter, List<ModuleSource> chosen, List<ModuleSource> all) {
    this.filter = filter;
    this.chosen = names(chosen);
    this.others = names(all.stream().filter(each -> !filter.excludes(each.file())).toList());
  }

  private static Set<String> names(List<ModuleSource> sources) {
    return sources.stream()
        .map(ModuleSource::file)
        .filter(file -> Language.of(file).has(Language.Trait.OWNED_HEADERS))
        .map(HeaderOwners::name)
        .collect(Collectors.toSet());
  }

  private static String name(Path file) {
    return ProjectSources.identifier(file.getFileName());
  }

  /** Whether {@code --include} names a header, or the source file of its name. */
  boolean isSelected(Path header) {
    return filter.takes(header) || chosen.contains(name(header));
  }

  boolean belongsTo(Path header, Path module) {
    return name(header).equals(name(module));
  }

  /** Whether a header, named from the root, belongs to another file than this module. */
  boolean belongsToOther(Path header, Path module) {
    String name = name(header);
    return !name(module).equals(name)
        && (chosen.contains(name) || (others.contains(name) && !filter.takes(header)));
  }
}
