package org.farkas.app.project;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** Finds the values of {@code --instantiate} that have added no unit to a project. */
@NullMarked
final class UnusedRequests {
  private UnusedRequests() {}

  /** An error for each such value, once all modules have been read. */
  static List<DiagnosticException> of(List<CModule> modules) {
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
