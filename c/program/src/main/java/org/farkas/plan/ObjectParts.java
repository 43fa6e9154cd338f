package org.farkas.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.plan.RecordedObjects.Role;
import org.farkas.plan.RecordedObjects.Root;
import org.farkas.source.CppEntry;
import org.farkas.source.CppEntry.DataMember;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;

/**
 * The rules by which {@link TestPlanner} chooses the parts of C++ objects that a test compares:
 * those that the unit changes in any of its tests, and those that it writes by name. The others are
 * accidents of the set-up.
 */
final class ObjectParts {
  private static final int MOST_UNCHANGED = 4;

  /** A test with more checks of one object leaves out those of the objects behind it. */
  private static final int MANY_CHECKS = 8;

  private static final int MOST_AS_LAST_RESORT = 3;

  /** By the step of an observer, the one or two members that it reads. */
  private final Map<String, Set<String>> reads = new HashMap<>();

  /** The steps that read what the unit writes by name. */
  private final Set<String> affected = new HashSet<>();

  /** Whether the unit changes a plain object of the test, such as a buffer. */
  private final boolean hasOutput;

  ObjectParts(CppEntry.Effects effects, boolean hasOutput) {
    this.hasOutput = hasOutput;
    for (List<CppEntry.Observer> ofClass : effects.observers().members().values()) {
      for (CppEntry.Observer each : ofClass) {
        reads.put(each.text(), each.reads());
        if (!Collections.disjoint(each.reads(), effects.written())) {
          affected.add(each.text());
        }
      }
    }
    effects.observers().state().values().stream()
        .flatMap(List::stream)
        .filter(each -> each.hidden() && effects.written().contains(each.name()))
        .forEach(each -> affected.add(DataMember.HIDDEN + each.name()));
  }

  /** See {@link TestPlan#parts}. */
  List<CppCheck> chosen(RecordedObjects objects, Set<String> watched, boolean early) {
    Set<String> changed = objects.changed();
    List<CppCheck> checks = new ArrayList<>();
    boolean observed =
        objects.roots().stream()
            .flatMap(it -> it.parts().stream())
            .anyMatch(it -> !isPrivate(it) && changed.contains(it.topic()));
    for (Root root : objects.roots()) {
      Set<String> blank =
          withGuards(
                  root.parts(),
                  it -> it.value() instanceof Expression.Index && it.expected().matches("0\\.0f?"))
              .stream()
              .map(CppCheck::topic)
              .collect(Collectors.toSet());
      Set<String> unchanged =
          Stream.concat(
                  root.parts().stream()
                      .filter(
                          it ->
                              root.role() == Role.PASSED
                                  && isAffected(it)
                                  && (early || !isPrivate(it)))
                      .map(CppCheck::topic),
                  root.parts().stream()
                      .filter(it -> early || !isPrivate(it))
                      .sorted(Comparator.comparing(ObjectParts::isPrivate))
                      .map(CppCheck::topic)
                      .filter(watched::contains))
              .filter(it -> !changed.contains(it) && !blank.contains(it))
              .distinct()
              .limit(
                  early
                      ? MOST_UNCHANGED
                      : Math.max(
                          0,
                          MOST_UNCHANGED
                              - root.parts().stream()
                                  .filter(it -> changed.contains(it.topic()))
                                  .count()))
              .collect(Collectors.toSet());
      Predicate<CppCheck> wanted =
          root.role() == Role.BUILT
              ? it ->
                  !objects.stubbed()
                      || isAffected(it)
                      || (!it.expectsZero() && !isInStubbedPart(it))
              : it ->
                  changed.contains(it.topic())
                      || unchanged.contains(it.topic())
                      || !root.seen().contains(it.topic());
      List<CppCheck> chosen = root.parts().stream().filter(wanted).toList();

      List<CppCheck> needed =
          chosen.stream()
              .filter(
                  it ->
                      !isPrivate(it)
                          || (!isObserved(it, chosen, changed)
                              && (isWorkspace(it)
                                  ? !hasOutput
                                      && !observed
                                      && (root.role() == Role.BUILT || changed.contains(it.topic()))
                                  : early || !observed)))
              .toList();
      boolean many = needed.size() > MANY_CHECKS && needed.stream().anyMatch(it -> calls(it) < 2);
      checks.addAll(
          withGuards(root.parts(), it -> needed.contains(it) && !(many && calls(it) > 2)));
    }
    return checks;
  }

  /** See {@link TestPlan#unchangedParts}. */
  static List<CppCheck> lastResort(RecordedObjects objects) {
    return objects.roots().reversed().stream()
        .filter(root -> root.role() != Role.OTHER)
        .flatMap(root -> root.parts().stream())
        .limit(MOST_AS_LAST_RESORT)
        .toList();
  }

  /** Whether a public observer that reads a private member shows its value, or its change. */
  private boolean isObserved(CppCheck check, List<CppCheck> others, Set<String> changed) {
    return others.stream()
        .filter(it -> !isPrivate(it))
        .anyMatch(
            it -> {
              Set<String> members =
                  it.value().steps().stream().findFirst().map(reads::get).orElse(Set.of());
              return members.stream()
                      .map(DataMember.HIDDEN::concat)
                      .anyMatch(check.value().steps()::contains)
                  && (members.size() <= 2
                      || changed.contains(it.topic()) == changed.contains(check.topic()));
            });
  }

  /** Private arrays and cursors are the likeliest to change in a refactoring. */
  private static boolean isWorkspace(CppCheck check) {
    return check.kind() == CppCheck.Kind.STREQ || check.value() instanceof Expression.Index;
  }

  private static long calls(CppCheck check) {
    return check.value().nodes().stream().filter(Call.class::isInstance).count();
  }

  /** Whether the unit writes by name what each step of a path reads. */
  private boolean isAffected(CppCheck check) {
    List<String> steps =
        check.value().steps().stream()
            .filter(it -> !it.equals("size()") || affected.contains(it))
            .toList();
    return !steps.isEmpty() && affected.containsAll(steps);
  }

  /** Whether it is in a member that the unit does not name, and that a stub has probably built. */
  private boolean isInStubbedPart(CppCheck check) {
    List<String> steps = check.value().steps();
    return steps.size() > 1 && !affected.contains(steps.getFirst());
  }

  private static boolean isPrivate(CppCheck check) {
    return check.value().steps().stream().anyMatch(it -> it.startsWith(DataMember.HIDDEN));
  }

  private static List<CppCheck> withGuards(List<CppCheck> all, Predicate<CppCheck> wanted) {
    Set<CppCheck> chosen = all.stream().filter(wanted).collect(Collectors.toSet());
    return all.stream()
        .filter(each -> chosen.contains(each) || chosen.stream().anyMatch(each::guards))
        .toList();
  }
}
