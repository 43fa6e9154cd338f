package org.farkas.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.exec.library.Surroundings;
import org.farkas.frontend.clang.Load;
import org.farkas.frontend.clang.Program;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Unit;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.ShapeOptions;

/** Gives C functions to the checker, without a machine or a search. */
public final class CheckedUnits {
  private CheckedUnits() {}

  /** Compiles a text, and returns its function {@code unit}. */
  public static Unit of(Path folder, String text) {
    return of(Load.program(folder, text, "-w"), "unit");
  }

  /** All mutable variables of the file are inputs. */
  public static Unit of(Program program, String function) {
    return new Unit(
        program.module(),
        program.source(),
        program.source().function(function).orElseThrow(),
        program.source().variables().stream()
            .filter(each -> !each.fromSystemHeader() && !each.constant())
            .map(VariableInfo::irName)
            .filter(program.module().globals()::containsKey)
            .collect(Collectors.toCollection(TreeSet::new)),
        ShapeOptions.DEFAULT,
        Optional.empty(),
        Surroundings.ANY);
  }

  /** Asserts that the checker rejected no claim for lack of time, and returns its outcome. */
  public static Outcome finished(Outcome outcome) {
    assertThat(outcome.whyNot().values())
        .as("the checker's reasons")
        .noneMatch(
            why ->
                why.contains("the solver timed out")
                    || why.contains("time ran out before its query"));
    return outcome;
  }
}
