package org.farkas.search;

import java.util.Optional;
import java.util.Set;
import org.farkas.ir.Module;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;

/**
 * A unit's code and which inputs are meant: all that decides what its verdicts take for granted.
 *
 * @param function that is run
 * @param functions IR names of all functions that the unit may execute
 * @param variables IR names of the mutable variables with static storage duration that it or its
 *     precondition uses, and names of the memory at fixed addresses
 * @param options what the user fixed about the inputs
 * @param precondition which inputs are meant, if the user says so by a function
 */
public record UnitCode(
    Module module,
    SourceModel source,
    FunctionInfo function,
    Set<String> functions,
    Set<String> variables,
    ShapeOptions options,
    Optional<Precondition> precondition) {
  /** The unit's input objects, with these guesses where nothing else gives a shape. */
  public InputLayout layout(ShapeGuess guess) {
    return LayoutBuilder.build(source, function, variables, options, guess);
  }

  /** The same in another module, which defines all that the unit uses. */
  public UnitCode with(Module other) {
    return new UnitCode(other, source, function, functions, variables, options, precondition);
  }

  /** The same with other shapes of the inputs. */
  public UnitCode with(ShapeOptions other) {
    return new UnitCode(module, source, function, functions, variables, other, precondition);
  }
}
