package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses what one test compares of its objects after the call: the parts that the unit changes in
 * any of its tests, and those that it writes by name. The others are accidents of the set-up.
 */
@NullMarked
final class ObjectChecks {
  private static final int MOST_UNCHANGED = 8;
  private static final int MOST_AS_LAST_RESORT = 3;

  /**
   * A variable.
   *
   * @param views the checks that the machine knows
   * @param own whether the unit gets it as an argument, or as its object
   * @param built whether the unit constructs it
   */
  record Root(String name, List<CppCheck> views, boolean own, boolean built) {}

  private final List<Root> roots;
  private final RecordedChecks recorded;
  private final Set<String> affected = new HashSet<>();

  ObjectChecks(List<Root> roots, CppEntry.Effects effects, RecordedChecks recorded) {
    this.roots = roots;
    this.recorded = recorded;
    effects.observers().members().values().stream()
        .flatMap(List::stream)
        .filter(each -> !Collections.disjoint(each.reads(), effects.written()))
        .forEach(each -> affected.add(each.text()));
  }

  List<String> names() {
    return roots.stream().map(Root::name).toList();
  }

  /** The {@link CppCheck#topic topics} that the unit has changed. */
  Set<String> changed() {
    return roots.stream()
        .flatMap(
            root -> topics(root, it -> recorded.recording().isChanged(root.name(), it)).stream())
        .collect(Collectors.toSet());
  }

  private Set<String> topics(Root root, Predicate<CppRecording.Value> wanted) {
    return recorded.recording().values(root.name()).stream()
        .filter(wanted)
        .map(each -> CppCheck.topicOf(each.path()))
        .collect(Collectors.toSet());
  }

  /** The checks, given the topics that the function's tests change. */
  List<CppCheck> checks(Set<String> watched) {
    Set<String> changed = changed();
    Set<String> unchanged = new HashSet<>();
    List<CppCheck> checks = new ArrayList<>();
    for (Root root : roots) {
      Set<String> seen = topics(root, _ -> true);
      Predicate<String> relevant =
          topic ->
              watched.contains(topic)
                  || (root.own() && affected.contains(topic.replaceAll(".*\\.|\\[]", "")));
      checks.addAll(
          withGuards(
              recorded.of(root.name(), root.views()),
              check -> {
                String topic = check.topic();
                return root.built()
                    || changed.contains(topic)
                    || !seen.contains(topic)
                    || unchanged.contains(topic)
                    || (relevant.test(topic)
                        && unchanged.size() < MOST_UNCHANGED
                        && unchanged.add(topic));
              }));
    }
    return checks;
  }

  /** For a test that has no other check: the unit leaves its object as it is. */
  List<CppCheck> lastResort() {
    return roots.reversed().stream()
        .filter(Root::own)
        .flatMap(root -> recorded.of(root.name(), root.views()).stream())
        .limit(MOST_AS_LAST_RESORT)
        .toList();
  }

  private static List<CppCheck> withGuards(List<CppCheck> all, Predicate<CppCheck> wanted) {
    List<CppCheck> chosen = all.stream().filter(wanted).toList();
    return all.stream()
        .filter(each -> chosen.contains(each) || chosen.stream().anyMatch(each::guards))
        .toList();
  }
}
