package org.farkas.frontend.clang.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.farkas.criteria.MaskingMcdcCriterion;
import org.farkas.criteria.MultipleConditionCriterion;
import org.farkas.criteria.PairTarget;
import org.farkas.criteria.Target;
import org.farkas.criteria.UniqueCauseMcdcCriterion;
import org.farkas.frontend.clang.Load;
import org.farkas.source.SourceModel;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The text in {@code assert(x && "text")} has no targets. */
class MessageLiteralsTest {
  private static final String TEXT =
      """
      #include <assert.h>
      #define REQUIRE(c, why) if (!((c) && why)) return -1
      int f(int x, int y) {
        assert(y && "not zero");
        REQUIRE(x, "set");
        return 0;
      }
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"unit.c", "unit.cpp"})
  void onlyTheCheckedConditionOfTheProjectsMacroHasTargets(String file) {
    SourceModel model = Load.file(Load.write(folder, file, TEXT)).source();
    Set<String> functions = Set.of(model.decisions().getFirst().function());

    assertThat(new MaskingMcdcCriterion().targets(model, functions))
        .extracting(Target::text)
        .containsExactly("x", "x");
    assertThat(new UniqueCauseMcdcCriterion().pairs(model, functions))
        .extracting(PairTarget::text)
        .containsExactly("x");
    assertThat(new MultipleConditionCriterion().targets(model, functions)).hasSize(2);
    assertThat(model.decisions().getLast().conditions()).as("numbers stay").hasSize(2);
  }
}
