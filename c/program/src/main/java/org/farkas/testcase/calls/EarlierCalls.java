package org.farkas.testcase.calls;

import java.util.List;
import java.util.Optional;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The calls that change the objects of a C++ test before its unit gets them. */
@NullMarked
public final class EarlierCalls {
  private EarlierCalls() {}

  /** The steps that may make one; none for C. */
  public static List<CppArgument.Step> of(FunctionInfo function) {
    return function.cpp().flatMap(CppFunction::entry).stream()
        .flatMap(entry -> entry.instances().stream())
        .flatMap(instance -> instance.recipes().stream())
        .flatMap(recipe -> recipe.preparation().stream())
        .filter(CppArgument.Step::isEarlier)
        .toList();
  }

  /** The call that some inputs choose for such a step. */
  public static Optional<CppCall> chosen(CppArgument.Step step, InputVector inputs) {
    return step.chosen(
        inputs.values().get(inputs.parameter(step.selector()).id()).bits(0, Byte.SIZE));
  }

  /** The inputs with another call for such a step. The calls count from 1, and 0 is none. */
  public static InputVector choosing(CppArgument.Step step, InputVector inputs, int call) {
    int id = inputs.parameter(step.selector()).id();
    return inputs.withValue(id, inputs.values().get(id).withBits(0, Byte.SIZE, call));
  }
}
