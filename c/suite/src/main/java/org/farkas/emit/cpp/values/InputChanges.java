package org.farkas.emit.cpp.values;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.plan.CppCheck;
import org.farkas.plan.ObservedValue;
import org.farkas.plan.TestPlan;
import org.farkas.source.CType;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.observed.Recorder;
import org.jspecify.annotations.NullMarked;

/** The checks of a test's plain objects and variables after the run. */
@NullMarked
public final class InputChanges {
  /** So many elements of an array are compared even if they are unchanged. */
  private static final int SHORT_ARRAY = 16;

  private static final int MOST_UNCHANGED = 8;

  /** A scalar, a pointer or an array of numbers, with its checks. */
  private record Part(String topic, boolean changed, List<CppCheck> checks) {}

  private final CppObjects objects;
  private final List<Part> parts = new ArrayList<>();
  private final Map<Expression, Recorder.Output> pointers = new LinkedHashMap<>();

  public InputChanges(TestPlan plan, CppObjects objects, CppEffects effects) {
    this.objects = objects;
    Map<Integer, ObservedValue> states = plan.states();
    for (InputObject object : objects.declared()) {
      ObservedValue after = states.get(object.id());
      if (after != null
          && !objects.isFreed(object)
          && effects.writes().stream().noneMatch(it -> it.object() == object.id())) {
        for (List<CppValues.Leaf> leaves : CppInitialisers.arrays(objects.leaves(object))) {
          add(
              object.id(),
              leaves,
              plan.inputs().values().get(object.id()),
              after.value(),
              SkippedBytes.Mask.of(after));
        }
      }
    }
  }

  private void add(
      int object,
      List<CppValues.Leaf> leaves,
      ObjectValue before,
      ObjectValue after,
      SkippedBytes.Mask unknown) {
    List<CppValues.Leaf> changed =
        leaves.stream().filter(it -> differs(it, before, after) || it.skipped(unknown)).toList();
    // Short or mostly changed arrays are compared from their start, to one beyond the last change.
    int end = changed.isEmpty() ? 0 : leaves.indexOf(changed.getLast()) + 2;
    int prefix = end <= Math.max(SHORT_ARRAY, 4 * changed.size()) ? Math.max(SHORT_ARRAY, end) : 0;
    Set<CppValues.Leaf> compared = new HashSet<>(changed);
    leaves.stream().limit(prefix).takeWhile(it -> !it.skipped(unknown)).forEach(compared::add);
    List<CppCheck> checks = new ArrayList<>();
    for (CppValues.Leaf leaf : leaves) {
      if (leaf.type() instanceof CType.Pointer
          && !leaf.skipped(unknown)
          && objects.address(leaf, after).isEmpty()) {
        pointers.put(leaf.place(), new Recorder.Output(object, leaf.offsetBytes(), leaf.type()));
      } else if (compared.contains(leaf)) {
        Optional.of(objects.expectation(leaf, after, unknown))
            .filter(CppCheck::isKnown)
            .ifPresent(checks::add);
      }
    }
    String topic = CppCheck.topicOf(leaves.getFirst().place());
    parts.add(
        new Part(
            topic,
            !changed.isEmpty() && !checks.isEmpty(),
            text(leaves, checks, after).map(List::of).orElse(checks)));
  }

  /** One check for an array of characters that holds a readable string and then only zeros. */
  private static Optional<CppCheck> text(
      List<CppValues.Leaf> leaves, List<CppCheck> checks, ObjectValue after) {
    CppValues.Leaf first = leaves.getFirst();
    List<CppCheck> letters =
        checks.stream()
            .takeWhile(it -> it.expected().startsWith("'") && !it.expected().equals("'\\0'"))
            .toList();
    int length = letters.size();
    boolean text =
        first.type() instanceof CType.Int it
            && it.spelling().equals("char")
            && (length > 0 || checks.size() >= SHORT_ARRAY)
            && length < checks.size()
            && checks.getLast().path().equals(leaves.get(checks.size() - 1).path())
            && leaves.subList(length, checks.size()).stream()
                .allMatch(each -> each.bits(after) == 0);
    if (!text) {
      return Optional.empty();
    }
    Expression array = first.place() instanceof Index it ? it.array() : first.place();
    return Optional.of(
        new CppCheck(array, CppCheck.Kind.STREQ, CppValues.text(after, (int) first.offsetBytes())));
  }

  private static boolean differs(CppValues.Leaf leaf, ObjectValue before, ObjectValue after) {
    return leaf.type() instanceof CType.Pointer
        ? !CppObjects.target(leaf, after).equals(CppObjects.target(leaf, before))
        : leaf.bits(after) != leaf.bits(before);
  }

  /** The paths of the pointers to memory that the test has not declared. */
  public List<String> pointers() {
    return pointers.keySet().stream().map(Expression::text).toList();
  }

  /** The same with their places. */
  public Map<Expression, Recorder.Output> outputs() {
    return pointers;
  }

  /** The {@link CppCheck#topicOf topics} of the parts that the run has changed. */
  public List<String> changed() {
    return parts.stream().filter(Part::changed).map(Part::topic).toList();
  }

  /** For a test without another check: the call may have stored the values that were there. */
  public List<CppCheck> unchanged() {
    return parts.stream()
        .filter(it -> it.checks().size() == 1 && !it.topic().startsWith("::"))
        .limit(2)
        .flatMap(it -> it.checks().stream())
        .toList();
  }

  /** The checks of the changed parts, and of some that only other tests change. */
  public List<CppCheck> checks(Set<String> watched, RecordedChecks recording) {
    List<CppCheck> checks = new ArrayList<>();
    int unchanged = 0;
    for (Part part : parts) {
      if (part.changed() || (watched.contains(part.topic()) && unchanged++ < MOST_UNCHANGED)) {
        checks.addAll(part.checks());
      }
    }
    for (Expression pointer : pointers.keySet()) {
      CppCheck set = new CppCheck(new NotNull(pointer), CppCheck.Kind.TRUE, "");
      checks.addAll(recording.of(pointer.text(), List.of(set)));
    }
    return checks;
  }
}
