package org.farkas.app.project.scope;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells by its key whether all instances of a header's template have been tested. */
@NullMarked
public final class InstanceCensus implements Predicate<String> {
  private final Path root;
  private final List<Path> untested;
  private final Set<String> incomplete = new HashSet<>();
  private @Nullable Set<Path> theirHeaders;

  /**
   * Takes stock after the modules have run.
   *
   * @param untested the source files of the project that have no result, from the root
   * @param claimed the keys of the instances that some module tests
   */
  public InstanceCensus(
      Path root, Set<Path> untested, List<ModuleScope> modules, Set<String> claimed) {
    this.root = root;
    this.untested = untested.stream().filter(each -> Language.of(each) == Language.CPP).toList();
    for (ModuleScope module : modules) {
      module
          .leftInstances()
          .forEach(
              (template, instances) -> {
                if (!claimed.containsAll(instances)) {
                  incomplete.add(template);
                }
              });
    }
  }

  @Override
  public boolean test(String template) {
    if (theirHeaders == null) {
      theirHeaders = untested.isEmpty() ? Set.of() : IncludeGraph.below(root).includedBy(untested);
    }
    return !incomplete.contains(template)
        && theirHeaders.stream().noneMatch(header -> template.startsWith(header + ":"));
  }
}
