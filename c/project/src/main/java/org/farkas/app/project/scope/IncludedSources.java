package org.farkas.app.project.scope;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/**
 * A source file counts as a module, also if another one includes it. But the macros of that other
 * file may switch on functions that the module lacks.
 */
@NullMarked
public final class IncludedSources {
  private IncludedSources() {}

  /** Those functions, each once. */
  public static List<Untested> uncounted(List<ModuleScope> scopes) {
    Map<String, Set<String>> defined = new HashMap<>();
    Map<String, Untested> included = new TreeMap<>();
    for (ModuleScope scope : scopes) {
      scope.defined().forEach((file, keys) -> defined.put(file, new HashSet<>(keys)));
      scope.included().forEach(included::putIfAbsent);
    }
    return included.entrySet().stream()
        .filter(
            it -> {
              Set<String> own = defined.get(it.getValue().file());
              return own != null && !own.contains(it.getKey());
            })
        .map(Map.Entry::getValue)
        .toList();
  }
}
