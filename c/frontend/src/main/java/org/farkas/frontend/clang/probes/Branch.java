package org.farkas.frontend.clang.probes;

import java.util.List;
import java.util.Optional;
import org.farkas.model.SwitchInfo;
import org.jspecify.annotations.NullMarked;

/**
 * A decision that steers control flow, or a switch.
 *
 * @param key the offset by which {@link EventGraph.Edge#branch} names it
 * @param stretch the whole condition, or the operand
 * @param labels of a switch
 */
@NullMarked
record Branch(int key, Stretch stretch, int line, Optional<SwitchInfo> labels) {
  @Override
  public int hashCode() {
    return key;
  }

  int outcomes() {
    return labels.map(each -> each.cases().size()).orElse(2);
  }

  /** The number of bits that an outcome takes in the code of a path. */
  int bits() {
    return Math.max(1, Integer.SIZE - Integer.numberOfLeadingZeros(outcomes() - 1));
  }

  String outcome(int index) {
    return labels.map(each -> each.cases().get(index).text()).orElse(String.valueOf(index == 1));
  }

  /** The outcome as a step of a path, such as {@code 12T}. */
  String step(int index) {
    return line + (labels.isPresent() ? "(" + outcome(index) + ")" : index == 1 ? "T" : "F");
  }

  /** Runs statements before the evaluation, and others for each outcome. */
  void instrument(ProbeMarks marks, String before, List<String> byOutcome) {
    if (labels.isEmpty()) {
      marks.branch(stretch, before, byOutcome.get(1), byOutcome.get(0));
      return;
    }
    String value = marks.temporary();
    StringBuilder cases = new StringBuilder();
    String otherwise = "";
    for (int i = 0; i < outcomes(); i++) {
      SwitchInfo.CaseLabel label = labels.get().cases().get(i);
      if (label.isDefault()) {
        otherwise = byOutcome.get(i);
      } else {
        String test =
            label.low() == label.high()
                ? "%1$s == (__typeof__(%1$s))%2$#xull"
                : "%1$s >= (__typeof__(%1$s))%2$#xull && %1$s <= (__typeof__(%1$s))%3$#xull";
        cases.append(
            "if (%s) { %s} else "
                .formatted(test.formatted(value, label.low(), label.high()), byOutcome.get(i)));
      }
    }
    marks.wrap(
        stretch,
        "({ %s__auto_type %s = +(".formatted(before, value),
        "); %s{ %s} %s; })".formatted(cases, otherwise, value));
  }
}
