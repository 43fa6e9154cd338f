package org.farkas.library.text;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.LibraryApi;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** The variadic function through which tests call one that takes a {@code va_list}. */
@NullMarked
record ListAdapter(LibraryApi api, ApiOperation operation) {
  /** One for each such function. */
  static List<ListAdapter> of(LibraryApi api) {
    return api.operations().stream()
        .filter(it -> it.passesList() && it.furtherCount() == 0)
        .map(it -> new ListAdapter(api, it))
        .toList();
  }

  /** The function that a test calls for an operation. */
  static String calleeOf(ApiOperation operation) {
    return operation.passesList() ? "farkas_call_" + operation.name() : operation.name();
  }

  /**
   * Its definition. The list is the variable {@code rest}.
   *
   * @param around takes the call of the library, and gives the expression that stands for it
   */
  String definition(UnaryOperator<String> around) {
    List<String> names =
        IntStream.rangeClosed(1, operation.parameters().size())
            .mapToObj("argument%d"::formatted)
            .toList();
    String parameters =
        IntStream.range(0, names.size())
            .mapToObj(i -> api.declare(operation.part(i).declared(), names.get(i)))
            .collect(Collectors.joining(", ", calleeOf(operation) + "(", ", ...)"));
    CType result = operation.result().declared();
    boolean returns = !(result instanceof CType.Void);
    return """
    #include <stdarg.h>

    static __attribute__((unused)) %s
    {
        va_list rest;
        va_start(rest, %s);
        %s%s;
        va_end(rest);
    %s}

    """
        .formatted(
            api.declare(result, parameters),
            names.getLast(),
            returns ? api.declare(result, "result") + " = " : "",
            around.apply("%s(%s, rest)".formatted(operation.name(), String.join(", ", names))),
            returns ? "    return result;\n" : "");
  }
}
