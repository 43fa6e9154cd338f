package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.UnconstrainedEdgesCriterion;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.model.Decision;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** In random C++ functions with exceptions, each branch is implied by an unconstrained edge. */
class CppEdgesOracleTest extends CppFixture {
  private static final int FUNCTIONS = 300;
  private static final int RUNS = 300;

  private enum End {
    NORMAL,
    BREAK,
    CONTINUE,
    RETURN,
    THROW
  }

  /** The text of a statement, and an interpreter that makes its choices at random. */
  private record Code(String text, Supplier<End> run) {}

  private final Random random = new Random(1);
  private Set<String> taken = new HashSet<>();
  private int conditions;

  private boolean holds(String condition) {
    boolean outcome = random.nextBoolean();
    taken.add(condition + " " + outcome);
    return outcome;
  }

  private End repeat(Supplier<Boolean> again, Code body) {
    while (again.get()) {
      End end = body.run().get();
      if (end != End.NORMAL && end != End.CONTINUE) {
        return end == End.BREAK ? End.NORMAL : end;
      }
    }
    return End.NORMAL;
  }

  private Code simple(boolean inLoop) {
    return switch (random.nextInt(inLoop ? 10 : 8)) {
      case 0 -> new Code("return;", () -> End.RETURN);
      case 1 -> new Code("throw 1;", () -> End.THROW);
      case 2, 3 -> new Code("risky();", () -> random.nextBoolean() ? End.THROW : End.NORMAL);
      case 8 -> new Code("break;", () -> End.BREAK);
      case 9 -> new Code("continue;", () -> End.CONTINUE);
      default -> new Code("c(0);", () -> End.NORMAL);
    };
  }

  private Code statement(int depth, boolean inLoop) {
    if (depth == 0 || random.nextInt(8) == 0) {
      return simple(inLoop);
    }
    int kind = random.nextInt(8);
    String test = "c(%d)".formatted(++conditions);
    Code a = statement(depth - 1, kind < 2 || (inLoop && kind != 2));
    Code b = statement(depth - 1, inLoop);
    return switch (kind) {
      case 0 ->
          new Code(
              "while (%s) { %s }".formatted(test, a.text()), () -> repeat(() -> holds(test), a));
      case 1 ->
          new Code(
              "for (int each : range) { %s }".formatted(a.text()),
              () -> repeat(random::nextBoolean, a));
      case 2 ->
          new Code(
              "[] { %s }();".formatted(a.text()),
              () -> a.run().get() == End.THROW ? End.THROW : End.NORMAL);
      case 3 ->
          new Code(
              "try { %s } catch (int) { %s }".formatted(a.text(), b.text()),
              () -> {
                End end = a.run().get();
                return end == End.THROW && random.nextInt(4) > 0 ? b.run().get() : end;
              });
      case 4, 5 ->
          new Code(
              a.text() + " " + b.text(),
              () -> {
                End end = a.run().get();
                return end == End.NORMAL ? b.run().get() : end;
              });
      default ->
          new Code(
              "if (%s) { %s } else { %s }".formatted(test, a.text(), b.text()),
              () -> (holds(test) ? a : b).run().get());
    };
  }

  private static Set<String> targets(Criterion criterion, SourceModel source, int function) {
    return criterion.targets(source, Set.of("body" + function)).stream()
        .map(target -> target.text() + " " + target.outcome())
        .collect(Collectors.toSet());
  }

  @Test
  @InTier(Tier.ALL)
  void everyRunThatTakesSomeUnconstrainedEdgeTakesTheBranch() throws IOException {
    StringBuilder text =
        new StringBuilder("bool c(int) noexcept; void risky();\n")
            .append("struct Range { int *begin(); int *end(); } range;\n");
    List<Code> bodies = new ArrayList<>();
    for (int i = 0; i < FUNCTIONS; i++) {
      bodies.add(statement(4, false));
      text.append("void body%d() { %s }\n".formatted(i, bodies.get(i).text()));
    }
    MarkRequest marks = new MarkRequest(Set.of(Decision.Kind.ENTRY));
    SourceModel source =
        ClangFrontEnd.load(
                source(text.toString()), List.of(), List.of(), marks, EntryRequest.DIRECT, folder)
            .source();

    int checked = 0;
    for (int i = 0; i < FUNCTIONS; i++) {
      List<Set<String>> runs = new ArrayList<>();
      while (runs.size() < RUNS) {
        taken = new HashSet<>();
        End _ = bodies.get(i).run().get();
        runs.add(taken);
      }
      Set<String> edges = targets(new UnconstrainedEdgesCriterion(), source, i);
      Set<String> implied = new HashSet<>(targets(new BranchCriterion(), source, i));
      implied.removeAll(edges);
      if (!edges.stream().allMatch(edge -> runs.stream().anyMatch(run -> run.contains(edge)))) {
        continue; // the promise needs every edge covered
      }
      for (String branch : implied) {
        assertThat(edges)
            .as("%s in %s", branch, bodies.get(i).text())
            .anyMatch(
                edge -> runs.stream().allMatch(run -> !run.contains(edge) || run.contains(branch)));
        checked++;
      }
    }
    assertThat(checked).isGreaterThan(100);
  }
}
