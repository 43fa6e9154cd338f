package org.farkas.source;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The C text of the parameters of an added entry, and of its calls of one function. Each call has
 * parameters of its own.
 */
@NullMarked
public record EntryCalls(FunctionInfo callee, String nativeName, int calls) {
  /** Whether the added text can name the types of the result and of all parameters. */
  public boolean isNameable() {
    return CallSequence.nameable(callee.type().result())
        && CallSequence.parameterTypes(callee).stream().allMatch(CallSequence::nameable);
  }

  /** The list without its parentheses. */
  public String parameters() {
    List<CType> types = CallSequence.parameterTypes(callee);
    StringJoiner list = new StringJoiner(", ").setEmptyValue("void");
    for (int i = 0; i < calls * types.size(); i++) {
      list.add(
          AbiTypes.spell(types.get(i % types.size())).orElseThrow()
              + " "
              + argument(i / types.size() + 1, i % types.size()));
    }
    return list.toString();
  }

  /** The expression for one call, counted from 1. */
  public String call(int number) {
    return IntStream.range(0, CallSequence.parameterTypes(callee).size())
        .mapToObj(i -> argument(number, i))
        .collect(Collectors.joining(", ", nativeName + "(", ")"));
  }

  /** The name must not hide the callee. */
  public static String argument(int call, int index) {
    return "__farkas_argument%d_%d".formatted(call, index);
  }
}
