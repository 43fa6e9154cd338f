package org.farkas.app.jvm;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.farkas.base.DebugLog;
import org.farkas.job.Suggestions;
import org.farkas.jvm.agent.SideEffect;
import org.jspecify.annotations.NullMarked;

/** The suites that are not installed, because they would act outside the sandbox. */
@NullMarked
final class WithheldSuites {
  /** Both by action. */
  private final Map<String, SortedSet<String>> classes = new TreeMap<>();

  private final Map<String, SortedSet<String>> actors = new TreeMap<>();

  void add(String className, Set<SideEffect> effects) {
    DebugLog.log("%s is not installed: %s", className, effects);
    for (SideEffect each : effects) {
      classes.computeIfAbsent(each.action(), _ -> new TreeSet<>()).add(className);
      actors.computeIfAbsent(each.action(), _ -> new TreeSet<>()).add(each.actor());
    }
  }

  /** One line for each action, so that a frequent one does not hide the others. */
  List<String> lines() {
    return actors.entrySet().stream().map(it -> line(it.getKey(), it.getValue())).toList();
  }

  private String line(String action, SortedSet<String> who) {
    return "%s: not installed, because %s %s%s. Your build has no sandbox; if that is safe, pass --allow-effects"
        .formatted(
            Suggestions.listing(List.copyOf(Objects.requireNonNull(classes.get(action)))),
            who.first(),
            action,
            who.size() == 1 ? "" : " (--verbose names %d more)".formatted(who.size() - 1));
  }
}
