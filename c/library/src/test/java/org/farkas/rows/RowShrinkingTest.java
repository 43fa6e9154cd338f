package org.farkas.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowShrinkingTest {
  private static final Signature.Parameter TEXT =
      new Signature.Parameter(
          Signature.Kind.DATA,
          Signature.NO_TYPE,
          8,
          true,
          Signature.Domain.OPEN,
          List.of(),
          true,
          true,
          true,
          false,
          false);
  private static final Signature.Parameter FLAGS =
      new Signature.Parameter(
          Signature.Kind.NUMBER,
          Signature.NO_TYPE,
          32,
          true,
          Signature.Domain.FLAGS,
          List.of(1L, 2L, 4L),
          false,
          false,
          true,
          false,
          false);
  private static final List<Signature> SIGNATURES =
      List.of(
          new Signature(
              "parse", Signature.Use.CALL, List.of(TEXT, FLAGS), Signature.NO_TYPE, true));

  private final Vocabulary vocabulary =
      new Vocabulary(List.of("600C/90m 950C/20m"), List.of("C", "F", "m"), List.of(1300L));
  private final RowCosts costs = new RowCosts(SIGNATURES, vocabulary);

  private static Step parse(int id, String text, long flags) {
    return new Step(
        0, id, 1, List.of(Argument.NULL.withData(text), Argument.of(Argument.Mode.VALUE, flags)));
  }

  private List<Step> shrunk(List<Step> steps, Predicate<Step> needed) {
    return new Shrinker(costs, false)
        .shrink(
            List.of(steps),
            attempts -> attempts.stream().map(it -> it.steps().stream().anyMatch(needed)).toList(),
            () -> true)
        .getFirst();
  }

  @Test
  void aPartOfASampleIsNearerThanOneChangedTokenAndThatIsNearerThanNoise() {
    assertThat(vocabulary.distance("950C/20m")).isZero();
    assertThat(vocabulary.distance("1301C/90m"))
        .isPositive()
        .isLessThan(vocabulary.distance("9\377C/\1zq"));
  }

  @Test
  void shrinkingKeepsOnlyTheCallTheTokensAndTheFlagThatAreNeeded() {
    List<Step> steps = List.of(parse(0, "zzq", 7), parse(1, "\1\2 600F/90m qqx\377", 7));

    List<Step> left =
        shrunk(
            steps,
            it ->
                it.arguments().getFirst().data().contains("600F/90m")
                    && (it.arguments().getLast().value() & 2) != 0);

    assertThat(left).containsExactly(parse(0, "600F/90m", 2));
  }

  @Test
  void shrinkingLeavesASampleThatIsShortAlready() {
    List<Step> steps = List.of(parse(0, "600C/90m", 0));

    assertThat(shrunk(steps, _ -> true)).isEqualTo(steps);
  }

  private static Row row(String text) {
    Probe probe = new Probe(new Goals(IntStream.empty()), 0, false, 0, 0, 0);
    return new Row(
        List.of(parse(0, text, 0)),
        probe,
        List.of(),
        Set.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  @Test
  void aGraftPutsAWholeValueOfOneTextIntoAnother() {
    List<List<Step>> all =
        new Grafts(SIGNATURES, new SplittableRandom(1))
            .of(List.of(row("[1, 2]")), List.of(row("day = 1979-05-27")));

    assertThat(all)
        .extracting(it -> it.getFirst().arguments().getFirst().data())
        .containsExactlyInAnyOrder(
            "[day, 2]",
            "[1, day]",
            "[1979-05-27, 2]",
            "[1, 1979-05-27]",
            "[day, 1979-05-27]",
            "[1, 2]\nday = 1979-05-27\n[1, 2]");
  }
}
