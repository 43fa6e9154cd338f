package org.farkas.app.jvm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.job.UserInterface;
import org.farkas.job.project.ProjectOptions;
import org.farkas.jvm.agent.SideEffect;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.trial.ModuleTrial;
import org.farkas.jvm.trial.Suite;
import org.jspecify.annotations.NullMarked;

/** Runs the suites of each module together. Only what passes here earns coverage. */
@NullMarked
final class FinalTrial {
  /** It may end so much after a total budget, and always has some time. */
  private static final double OVERRUN = 1.1;

  private static final long LEAST_MILLIS = 20_000;

  private FinalTrial() {}

  /** Its budget in a run that has used {@code whole} so far. */
  static Budget budget(ProjectOptions project, Budget whole) {
    return project.totalMillis().isEmpty() || project.deterministic()
        ? whole
        : whole.slice(
            Math.max(
                LEAST_MILLIS,
                (long) (OVERRUN * (double) project.askedMillis()) - whole.elapsedMillis()));
  }

  /** Returns, for the modules that need it, what each suite would do outside the sandbox. */
  static Map<String, Set<SideEffect>> run(
      List<ProjectClass> classes,
      Predicate<ProjectClass> needsEffects,
      UserInterface user,
      Budget budget) {
    Map<List<Object>, List<ProjectClass>> modules = new LinkedHashMap<>();
    for (ProjectClass each : classes) {
      String text = String.join("\n", sources(each).values());
      if (!text.isEmpty()) {
        modules
            .computeIfAbsent(
                List.of(each.entry().classPath(), JUnit.usedIn(text)), _ -> new ArrayList<>())
            .add(each);
      }
    }
    Map<String, Set<SideEffect>> effects = new HashMap<>();
    for (List<ProjectClass> module : modules.values()) {
      user.status("", "running all suites together");
      OpenClass latest =
          module.stream()
              .map(ProjectClass::subject)
              .max(Comparator.comparingInt(it -> it.unit().release()))
              .orElseThrow();
      ModuleTrial trial =
          new ModuleTrial(
              latest.trial(),
              module.stream()
                  .map(it -> new ModuleTrial.Member(it.subject().unit(), sources(it)))
                  .toList(),
              budget);
      user.finished("");
      if (budget.cancelled()) {
        break;
      }
      module.forEach(it -> it.confirm(trial));
      effects.putAll(module.stream().anyMatch(needsEffects) ? trial.effects() : Map.of());
    }
    return effects;
  }

  /** The tests of findings are no part of a suite. */
  private static Map<String, String> sources(ProjectClass each) {
    Map<String, String> sources = each.files().sources();
    sources.remove(each.entry().name().replace('.', '/') + Suite.FINDINGS_SUFFIX + ".java");
    return sources;
  }
}
