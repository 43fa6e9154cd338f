package org.farkas.emit.cpp.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.source.CppEntry;

/**
 * Chooses what one test compares of its objects after the call: the parts that the unit changes in
 * any of its tests, and those that it writes by name. The others are accidents of the set-up.
 */
public final class ObjectChecks {
  private static final int MOST_UNCHANGED = 12;
  private static final int MOST_AS_LAST_RESORT = 3;

  /**
   * A variable.
   *
   * @param views the checks that the machine knows
   * @param own whether the unit gets it as an argument, or as its object
   * @param built whether the unit constructs it
   */
  public record Root(String name, List<CppCheck> views, boolean own, boolean built) {}

  private final List<Root> roots;
  private final RecordedChecks recorded;

  /** By the text of an observer, the one or two members that it reads. */
  private final Map<String, Set<String>> reads = new HashMap<>();

  private final Set<String> affected = new HashSet<>();

  public ObjectChecks(List<Root> roots, CppEntry.Effects effects, RecordedChecks recorded) {
    this.roots = roots;
    this.recorded = recorded;
    effects.observers().members().values().stream()
        .flatMap(List::stream)
        .filter(each -> each.reads().size() <= 2)
        .forEach(each -> reads.put(each.text(), each.reads()));
    effects.observers().members().values().stream()
        .flatMap(List::stream)
        .filter(each -> !Collections.disjoint(each.reads(), effects.written()))
        .forEach(each -> affected.add(each.text()));
    PrivateAccess.all(effects.observers()).stream()
        .filter(each -> effects.written().contains(each.name()))
        .forEach(each -> affected.add(PrivateAccess.step(each)));
  }

  public List<String> names() {
    return roots.stream().map(Root::name).toList();
  }

  /** The {@link CppCheck#topic topics} that the unit has changed. */
  public Set<String> changed() {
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

  /**
   * The checks.
   *
   * @param watched the topics that the function's tests change
   * @param early whether it is one of the first tests of its function. Only these compare the
   *     private members that no test changes, because the others would repeat them.
   * @param stubbed whether a stub stands for a constructor, and has set members to zero
   */
  public List<CppCheck> checks(Set<String> watched, boolean early, boolean stubbed) {
    Set<String> changed = changed();
    List<CppCheck> checks = new ArrayList<>();
    for (Root root : roots) {
      List<CppCheck> all = recorded.of(root.name(), root.views());
      Set<String> seen = topics(root, _ -> true);
      List<String> topics = all.stream().map(CppCheck::topic).toList();
      Set<String> unchanged =
          Stream.concat(
                  topics.stream()
                      .filter(it -> root.own() && isAffected(it) && (early || !isPrivate(it))),
                  topics.stream().filter(watched::contains))
              .filter(it -> !changed.contains(it))
              .distinct()
              .limit(MOST_UNCHANGED)
              .collect(Collectors.toSet());
      Predicate<CppCheck> wanted =
          root.built()
              ? it ->
                  !stubbed || isAffected(it.topic()) || (!it.expectsZero() && !isInStubbedPart(it))
              : it ->
                  changed.contains(it.topic())
                      || unchanged.contains(it.topic())
                      || !seen.contains(it.topic());
      List<CppCheck> chosen = withGuards(all, wanted);
      chosen.stream().filter(it -> !repeatsGetter(it, root.name(), chosen)).forEach(checks::add);
    }
    return checks;
  }

  /**
   * Whether it is about a private number that a getter shows too, such as one that takes a lock.
   */
  private boolean repeatsGetter(CppCheck check, String root, List<CppCheck> others) {
    String member = check.path().replace(root + ".?", "");
    return others.stream()
        .filter(it -> it.kind() == check.kind() && it.expected().equals(check.expected()))
        .map(it -> reads.getOrDefault(it.path().replace(root + ".", ""), Set.of()))
        .anyMatch(it -> it.contains(member));
  }

  /** Whether the unit writes by name what each step of a path reads. */
  private boolean isAffected(String topic) {
    List<String> steps =
        Stream.of(topic.replace("[]", "").split("\\.", -1))
            .skip(1)
            .filter(it -> !it.equals("size()") || affected.contains(it))
            .toList();
    return !steps.isEmpty() && affected.containsAll(steps);
  }

  /** Whether it is in a member that the unit does not name, and that a stub has probably built. */
  private boolean isInStubbedPart(CppCheck check) {
    String[] steps = check.topic().split("\\.", -1);
    return steps.length > 2 && !affected.contains(steps[1].replace("[]", ""));
  }

  private static boolean isPrivate(String topic) {
    return topic.contains(".?");
  }

  /** For a test that has no other check: the unit leaves its object as it is. */
  public List<CppCheck> lastResort() {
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
