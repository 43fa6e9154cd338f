package org.farkas.criteria.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.criteria.names.Circumstance.Kind;
import org.farkas.criteria.names.Contrast.Change;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestNamesTest {
  private final List<Example> tests = new ArrayList<>();
  private final Map<Circumstance, Change> changes = new HashMap<>();
  private final List<Integer> contrasts = new ArrayList<>();
  private Set<String> taken = Set.of();

  private static Circumstance argument(String name, String value) {
    return new Circumstance(Kind.ARGUMENT, name, name, value);
  }

  private Circumstance cause(Circumstance input, Change change) {
    changes.put(input, change);
    return input;
  }

  private void test(String effect, Circumstance... inputs) {
    tests.add(
        new Example("f", List.of(effect.split(";")), List.of(inputs), !effect.contains("-"), 1));
  }

  private List<TestNames.Name> named() {
    Contrast.Runs runs =
        (_, input, plainest) -> {
          contrasts.add(plainest);
          return changes.getOrDefault(input, Change.NONE);
        };
    return TestNames.of(
        tests, Contrast.of(tests, runs), (_, words) -> Wording.identifier(words), taken::contains);
  }

  private List<String> names() {
    return named().stream().map(TestNames.Name::identifier).toList();
  }

  @Test
  void theCauseIsTheInputThatCannotChangeWithoutTheEffect() {
    test("returns 0", argument("deck", "2"), argument("cars", "3"));
    test(
        "returns -EFULL",
        argument("deck", "5"),
        cause(argument("cars", "74"), Change.EFFECT_AND_PATH));

    assertThat(names()).containsExactly("returns_0_for_cars_3", "returns_EFULL_for_cars_74");
  }

  @Test
  void testsAreContrastedWithOneThatSucceedsOnOrdinaryInputs() {
    test("returns -1", argument("name", "x"));
    test("returns 0", argument("name", Circumstance.NULL));
    test("returns 0", argument("name", "y"), new Circumstance(Kind.FAILURE, "log", "log", ""));
    test("returns 1", argument("name", "abc"));

    assertThat(names())
        .containsExactly(
            "returns_minus_1_for_name_x",
            "returns_0_for_NULL_name",
            "returns_0_when_log_fails",
            "returns_1_for_name_abc");
    assertThat(contrasts).containsOnly(3);
  }

  @Test
  void aFailureThatMattersIsTheOnlyCause() {
    test("returns 0", argument("berth", "2"));
    test(
        "returns -1",
        cause(argument("berth", "7"), Change.EFFECT_AND_PATH),
        cause(new Circumstance(Kind.FAILURE, "find", "find", Circumstance.NULL), Change.PATH));

    assertThat(names().getLast()).isEqualTo("returns_minus_1_when_find_returns_NULL");
  }

  @Test
  void namesakesGetTheInputOrTheEffectInWhichTheyDiffer() {
    Circumstance big = cause(argument("size", "9"), Change.EFFECT_AND_PATH);
    test("returns 0", argument("size", "1"));
    test("returns 1", big, Circumstance.earlierCall("open"));
    test("returns 1", big, Circumstance.earlierCall("close"));
    test("returns 2;sets a", big);
    test("returns 2;sets b", big);

    assertThat(names().subList(1, 5))
        .containsExactly(
            "returns_1_for_size_9_after_open",
            "returns_1_for_size_9_after_close",
            "sets_a_for_size_9",
            "sets_b_for_size_9");
  }

  @Test
  void aTakenNameGetsAnotherInputAndOnlyADuplicateGetsANumber() {
    taken = Set.of("returns_1_for_a_1");
    test("returns 1", argument("a", "1"), argument("b", "2"));
    assertThat(names()).containsExactly("returns_1_for_a_1_and_b_2");

    taken = Set.of();
    test("returns 1", argument("a", "1"), argument("b", "2"));
    assertThat(names()).hasSize(2).last().isEqualTo(names().getFirst() + "_2");
  }

  @Test
  void textsWithTheSameFirstWordsDifferInAPartOrInTheirSize() {
    for (String text : List.of("a = [b, c];", "a = (b, c);", "a = (b, c);;", "a = (b, c);;;")) {
      test("returns 1", new Circumstance(Kind.ARGUMENT, "line", "line", Wording.text(text), text));
    }

    assertThat(names())
        .containsExactly(
            "returns_1_for_line_with_open_bracket",
            "returns_1_for_line_of_size_11",
            "returns_1_for_line_of_size_12",
            "returns_1_for_line_of_size_13");
  }

  @Test
  void aLongSubjectLosesItsFirstWords() {
    test(
        "returns HARBOUR_STATUS_CLOSED",
        new Circumstance(Kind.FAILURE, "", "coastal_harbour_master_find_berth", "0"));

    assertThat(names()).containsExactly("returns_HARBOUR_STATUS_CLOSED_when_find_berth_returns_0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          ``;                                    empty
          F#;                                    F_hash
          `*/`;                                  star_slash
          größe;                                 gr_0xf6_0xdf_e
          `{"key": [1, 2], "another": "value"}`; key_1_2_another_value
          a very long text that goes on and on;  a_very_long_text_that
          """)
  void textsBecomeWords(String text, String identifier) {
    assertThat(Wording.identifier(Wording.text(text))).isEqualTo(identifier);
  }

  @ParameterizedTest
  @CsvSource({
    "10u, 10",
    "-2.0f, minus_2",
    "0.25, 0_point_25",
    "0xffu, 0xff",
    "4294967295u, large",
    "-1e30, negative",
    "0.123456789, fraction"
  })
  void numbersBecomeWords(String literal, String identifier) {
    assertThat(Wording.identifier(Wording.number(literal))).isEqualTo(identifier);
  }
}
