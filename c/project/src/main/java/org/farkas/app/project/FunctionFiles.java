package org.farkas.app.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.job.Suggestions;
import org.farkas.job.UnitSelection;
import org.farkas.model.DecisionModel;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the modules that define the functions of {@code --function}. Each function is taken from
 * the first file that defines it.
 */
@NullMarked
final class FunctionFiles {
  private FunctionFiles() {}

  /**
   * Reads only the files that mention a name, and first those that seem to define it.
   *
   * @param path what the command names
   * @throws DiagnosticException if a function is not found, or if the options do not fit it
   */
  static List<CModule> of(CProject project, Path path, List<String> names) {
    List<CModule> modules = project.chosen();
    if (modules.size() == 1) {
      UnitSelection.select(modules.getFirst().readEarly().orElseThrow(), names);
      modules.getFirst().checkOptions();
      return modules;
    }
    Set<CModule> found = new HashSet<>();
    List<String> wanted = new ArrayList<>(names);
    while (!wanted.isEmpty()) {
      CModule module = definer(project, path, wanted.getFirst());
      DecisionModel model = module.readEarly().orElseThrow();
      List<String> own = wanted.stream().filter(it -> UnitSelection.defines(model, it)).toList();
      module.checkOptions();
      project.user.note("using %s in %s".formatted(Suggestions.listing(own), module.file()));
      found.add(module);
      wanted.removeAll(own);
    }
    return modules.stream().filter(found::contains).toList();
  }

  private static CModule definer(CProject project, Path path, String name) {
    String word = "\\b" + Pattern.quote(name.replaceFirst("\\(.*", "").replaceFirst(".*::", ""));
    String definition = word + "\\s*\\([^;{]*\\{";
    List<CModule> candidates =
        Stream.of("(?m)^(\\S.*)?" + definition, word + "(?!\\w)")
            .map(Pattern::compile)
            .flatMap(pattern -> project.chosen().stream().filter(each -> each.mentions(pattern)))
            .distinct()
            .toList();
    return firstDefiner(candidates, name)
        .or(() -> firstDefiner(ownersOfHeadersWith(project, Pattern.compile(definition)), name))
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "unknown-function",
                    "no chosen file of %s defines '%s'".formatted(path, name),
                    "check the name, and that include and exclude leave its file in"));
  }

  private static Optional<CModule> firstDefiner(List<CModule> candidates, String name) {
    return candidates.stream()
        .filter(
            it -> it.readEarly().filter(model -> UnitSelection.defines(model, name)).isPresent())
        .findFirst();
  }

  /** The modules that include a header with a match, unless the header belongs to another one. */
  private static List<CModule> ownersOfHeadersWith(CProject project, Pattern pattern) {
    IncludeGraph graph = IncludeGraph.below(project.root());
    return project.chosen().stream()
        .filter(
            module -> {
              Path file = Path.of(module.file());
              return graph.includedBy(List.of(file)).stream()
                  .filter(header -> !project.headerOwners.belongsToOther(header, file))
                  .anyMatch(header -> project.mentions(header, pattern));
            })
        .toList();
  }
}
