package org.farkas.app.project;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** Finds the values of options that no file of a project has used. */
@NullMarked
final class UnusedRequests {
  private UnusedRequests() {}

  /** One list serves all files, so a name is wrong only if none of them has it. */
  static void noteUnknownAllocators(CProject project, Set<Path> sources) {
    List<CModule> modules = project.chosen();
    Set<String> unknown = new TreeSet<>();
    modules.forEach(
        each ->
            unknown.addAll(each.options().general().source().entries().stubs().byName().keySet()));
    Set<Path> texts = new HashSet<>(sources);
    modules.forEach(each -> each.scope().read().forEach(file -> texts.add(Path.of(file))));
    for (String name : unknown) {
      Pattern word = Pattern.compile("\\b" + Pattern.quote(name) + "\\b");
      if (texts.stream().noneMatch(file -> project.mentions(file, word))) {
        project.user.note("--allocators: no file of the project has the name '%s'".formatted(name));
      }
    }
  }

  /**
   * An error for each value of {@code --instantiate} that has added no unit, once all modules have
   * been read.
   */
  static List<DiagnosticException> of(List<CModule> modules) {
    if (modules.stream().anyMatch(CModule::hasPostponedRequests)) {
      return List.of();
    }
    Set<String> values = new LinkedHashSet<>();
    Map<String, String> obstacles = new HashMap<>();
    for (CModule each : modules) {
      values.addAll(each.options().general().source().entries().cpp().instantiate());
      each.scope()
          .requests()
          .forEach((value, why) -> obstacles.merge(value, why, (a, b) -> b.isEmpty() ? b : a));
    }
    String undeclared = "no tested C++ file declares this template and its arguments";
    return values.stream()
        .filter(each -> !obstacles.getOrDefault(each, undeclared).isEmpty())
        .map(
            each ->
                DiagnosticException.user(
                    "bad-option",
                    "--instantiate '%s' adds no unit: %s"
                        .formatted(each, obstacles.getOrDefault(each, undeclared)),
                    "correct or remove it"))
        .toList();
  }
}
