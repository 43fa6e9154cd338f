package org.farkas.strategy.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.fuzz.Field;
import org.jspecify.annotations.NullMarked;

/** The values that differ in meaning, for each selector among the parameters of a C++ entry. */
@NullMarked
final class SelectorValues {
  private final Map<Integer, List<Long>> byParameter = new HashMap<>();

  SelectorValues(FunctionInfo function) {
    function.cpp().flatMap(CppFunction::entry).ifPresent(entry -> add(entry.unit()));
  }

  /** The numbers of an input, with these values as the usual ones if it is a selector. */
  Field.Numbers applied(InputObject object, Field.Numbers numbers) {
    List<Long> values =
        object.origin() instanceof InputObject.Parameter(int index) ? byParameter.get(index) : null;
    return values == null || !numbers.usual().isEmpty()
        ? numbers
        : new Field.Numbers(numbers.kind(), numbers.bits(), numbers.low(), numbers.high(), values);
  }

  private void add(CppCall call) {
    call.arguments().forEach(this::add);
  }

  private void add(CppArgument argument) {
    if (argument instanceof CppArgument.Instance object) {
      List<Long> values = below(object.selector(), object.recipes().size());
      if (object.passing().nullable()) {
        values.add((long) CppArgument.Instance.NULL);
      }
      if (object.same() >= 0) {
        values.add((long) CppArgument.Instance.SAME);
      }
      for (CppArgument.Recipe recipe : object.recipes()) {
        add(recipe.construction());
        recipe.preparation().forEach(this::add);
      }
    } else if (!(argument instanceof CppArgument.Length
        || argument instanceof CppArgument.Listed)) {
      below(argument.selector(), argument.alternatives());
      argument.parts().forEach(this::add);
    }
  }

  private void add(CppArgument.Step step) {
    List<Long> values = below(step.selector(), step.choices().size() + 1);
    if (step.usual()) {
      values.add((long) CppArgument.Step.SKIP);
    }
    step.choices().forEach(this::add);
  }

  private List<Long> below(int selector, int count) {
    List<Long> values = byParameter.computeIfAbsent(selector, _ -> new ArrayList<>());
    LongStream.range(0, Math.max(1, count))
        .filter(each -> !values.contains(each))
        .forEach(values::add);
    return values;
  }
}
