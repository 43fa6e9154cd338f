package org.farkas.base.reduce;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ReducerTest {
  private String text = "a(b)cXdeYf";

  private Reducer.Removal keeping(Predicate<String> holds) {
    return (from, to) -> {
      String shorter = text.substring(0, from) + text.substring(to);
      boolean kept = holds.test(shorter);
      text = kept ? shorter : text;
      return kept;
    };
  }

  @Test
  void halvesFindAllChangesThatWork() {
    List<Integer> kept = new ArrayList<>();

    Reducer.inHalves(List.of(1, 2, 3, 4, 5), some -> !some.contains(4) && kept.addAll(some));

    assertThat(kept).containsExactly(1, 2, 3, 5);
  }

  @Test
  void rangesGoUntilOnlyTheNeededElementsStay() {
    Reducer.removeFromStart(
        () -> text.length(), 5, false, keeping(each -> each.matches(".*X.*Y.*")));

    assertThat(text).isEqualTo("XY");
  }

  @Test
  void aPairGoesAtAnOddIndex() {
    text = "X()Y";

    Reducer.removeFromStart(() -> text.length(), 4, true, keeping(each -> each.equals("XY")));

    assertThat(text).isEqualTo("XY");
  }

  @Test
  void theLeastNumberOfElementsStays() {
    Reducer.removeFromEnd(() -> text.length(), 3, keeping(_ -> true));

    assertThat(text).isEqualTo("a(b");
  }

  @Test
  void bisectionEndsAtTheLeastNumberThatWorks() {
    List<Long> worked = new ArrayList<>();

    Reducer.least(1, 1_000, each -> each >= 37 && worked.add(each));

    assertThat(worked.getLast()).isEqualTo(37);
  }
}
