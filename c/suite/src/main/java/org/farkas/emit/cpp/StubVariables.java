package org.farkas.emit.cpp;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.source.CppStub;

/** The names of the variables through which the tests of one suite plan and check its stubs. */
public final class StubVariables {
  private static final int SHORT = 24;

  private static final Map<String, String> OPERATORS =
      Map.of(
          "[]", "index", "", "call", "=", "assign", "==", "equal", "!=", "unequal", "<", "less",
          "<<", "insert", ">>", "extract", "*", "star", "->", "arrow");

  private final Map<String, String> bySymbol = new HashMap<>();

  /**
   * Names each stub after its class and function, or only its function if that is long and unique.
   *
   * @param used the identifiers of the user's files
   */
  public StubVariables(List<CppStub> stubs, Set<String> used) {
    Map<String, Set<String>> classes =
        stubs.stream()
            .map(StubVariables::parts)
            .collect(
                Collectors.groupingBy(
                    List::getLast, Collectors.mapping(List::getFirst, Collectors.toSet())));
    Set<String> taken = new HashSet<>();
    for (CppStub stub : stubs) {
      List<String> parts = parts(stub);
      String both = String.join("_", parts);
      boolean alone =
          both.length() > SHORT
              && !stub.isSpecialMember()
              && classes.getOrDefault(parts.getLast(), Set.of()).size() == 1;
      String stem = (alone ? parts.getLast() : both).replaceAll("^_+|(?<=_)_+", "");
      String name = stem + CppObjects.STUB;
      for (int number = 2; used.contains(name) || !taken.add(name); number++) {
        name = stem + "_" + number + CppObjects.STUB;
      }
      bySymbol.put(stub.symbol(), name);
    }
  }

  /** The innermost scope, if there is one, and the function. */
  private static List<String> parts(CppStub stub) {
    Matcher name =
        Pattern.compile("(?:.*?(\\w+)(?:<.*>)?::)?(~?\\w+|operator\\W+)")
            .matcher(stub.qualifiedName());
    if (!name.matches() || (name.group(1) == null && !stub.owner().isEmpty())) {
      return List.of(stub.name());
    }
    String function = name.group(2);
    if (stub.isSpecialMember()) {
      function = function.startsWith("~") ? "destructor" : "constructor";
    } else if (function.matches("operator\\W*")) {
      function = "operator_" + OPERATORS.getOrDefault(function.replace("operator", ""), "other");
    }
    String scope = stub.owner().isEmpty() ? name.group(1) : stub.owner();
    function = function.replace("~", "destroy_");
    return scope == null ? List.of(function) : List.of(scope.replaceAll("\\W+", "_"), function);
  }

  String of(CppStub stub) {
    return Objects.requireNonNull(bySymbol.get(stub.symbol()));
  }
}
