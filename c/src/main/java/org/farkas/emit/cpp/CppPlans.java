package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.emit.request.EmissionTest;
import org.farkas.source.CppStub;
import org.farkas.source.constants.ValueSlot;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** What the stubs of one test do. */
@NullMarked
final class CppPlans {
  private static final int SHORT_BODY = 60;

  private final EmissionTest test;
  private final CppObjects objects;
  private final Map<CppStub, String> names = new HashMap<>();
  private final Map<CppStub, List<String>> results = new LinkedHashMap<>();
  private final Map<CppStub, List<String>> effects = new HashMap<>();

  CppPlans(EmissionTest test, CppObjects objects, List<CppStub> stubs) {
    this.test = test;
    this.objects = objects;
    stubs.stream().filter(each -> made(each) > 0).forEach(this::add);
  }

  /** The stubs that the run has called. */
  Set<CppStub> called() {
    return results.keySet();
  }

  /** How often it has called one, with the calls of the set-up. */
  int made(CppStub stub) {
    return test.run().stubCalls().getOrDefault(stub.symbol(), 0);
  }

  /** The variable with a stub's plan and its calls. */
  String name(CppStub stub) {
    return names.computeIfAbsent(stub, _ -> objects.fresh(stub.name() + "_stub"));
  }

  /** Whether a stub does more than return zero. */
  boolean isPlanned(CppStub stub) {
    return !results.getOrDefault(stub, List.of()).isEmpty()
        || !effects.getOrDefault(stub, List.of()).isEmpty();
  }

  boolean writes(CppStub stub) {
    return planned(stub.symbol()).stream().anyMatch(each -> !each.outputs().isEmpty());
  }

  /** The statements that declare a stub's plan. They precede the test's objects. */
  List<String> plan(CppStub stub) {
    List<String> values = results.getOrDefault(stub, List.of());
    String start = "farkas_stub<%s> %s(%s".formatted(resultType(stub), name(stub), current(stub));
    List<String> lines = new ArrayList<>();
    lines.add(values.isEmpty() ? start + ");" : CppValues.wrapped(start + ", {", values, "});"));
    lines.addAll(effects.getOrDefault(stub, List.of()));
    return lines;
  }

  /** The variable through which a stub finds the plan of the running test. */
  private static String current(CppStub stub) {
    return stub.name() + "_current";
  }

  /** The definition of a stub in a suite. */
  static String definition(CppStub stub) {
    List<CppStub.Part> recorded = stub.recorded();
    String arguments =
        recorded.stream().map(CppStub.Part::expression).collect(Collectors.joining(", "));
    String call = "farkas_call(%s, {%s})".formatted(current(stub), arguments);
    String unused =
        IntStream.range(0, stub.parameters())
            .filter(i -> recorded.stream().noneMatch(each -> each.position() == i))
            .mapToObj("(void)a%d; "::formatted)
            .collect(Collectors.joining());
    return "farkas_stub<%s> *%s;\n%s {%s}\n"
        .formatted(resultType(stub), current(stub), stub.head(), body(unused, stub, call));
  }

  /** A body with several statements has a line for each. */
  private static String body(String unused, CppStub stub, String call) {
    String ending = stub.ending();
    List<String> lines = new ArrayList<>(unused.isEmpty() ? List.of() : List.of(unused.strip()));
    int depth = 0;
    int start = 0;
    for (int i = 0; i < ending.length(); i++) {
      char next = ending.charAt(i);
      depth += next == '{' || next == '(' ? 1 : next == '}' || next == ')' ? -1 : 0;
      if ((depth == 0 && (next == ';' || ending.startsWith("} ", i))) || i + 1 == ending.length()) {
        lines.add(ending.substring(start, i + 1).strip().replace("@", call));
        start = i + 1;
      }
    }
    return lines.size() <= 2 && ending.length() <= SHORT_BODY
        ? " " + String.join(" ", lines) + " "
        : "\n  " + String.join("\n  ", lines) + "\n";
  }

  private static String resultType(CppStub stub) {
    return stub.resultType().equals("void") ? "farkas_nothing" : stub.resultType();
  }

  /** The calls of a stub of C that the test plans and makes. */
  List<StubCall> planned(String symbol) {
    int made = test.run().stubCalls().getOrDefault(symbol, 0);
    return test.inputs().stubCalls().stream()
        .filter(each -> each.function().equals(symbol) && each.call() < made)
        .toList();
  }

  private void add(CppStub stub) {
    String name = name(stub);
    List<StubCall> calls = planned(stub.symbol());
    List<Integer> ids = calls.stream().flatMap(each -> each.result().stream()).toList();
    ids.forEach(id -> objects.passedAs(id, ValueSlot.result(stub.qualifiedName())));
    List<String> values = ids.stream().map(objects::expression).toList();
    results.put(
        stub,
        values.reversed().stream().dropWhile(it -> it.matches(CppValues.ZERO)).toList().reversed());
    List<String> lines = new ArrayList<>();
    for (StubCall call : calls) {
      call.outputs()
          .forEach(
              (parameter, id) ->
                  lines.add(
                      "%s.writes(%d, %d, %s);"
                          .formatted(
                              name,
                              call.call(),
                              stub.recordedIndex(parameter),
                              objects.variable(id))));
    }
    thrown(stub)
        .forEach(
            (call, exception) ->
                lines.add("%s.throws(%d, [] { throw %s; });".formatted(name, call, exception)));
    effects.put(stub, lines);
  }

  /** The expressions that a stub throws, by the numbers of the calls. */
  Map<Integer, String> thrown(CppStub stub) {
    Map<Integer, String> thrown = new LinkedHashMap<>();
    for (StubCall call : planned(stub.throwing())) {
      int choice = (int) test.inputs().values().get(call.result().orElseThrow()).bits(0, Byte.SIZE);
      if (choice >= 1 && choice <= stub.exceptions().size()) {
        thrown.put(call.call(), stub.exceptions().get(choice - 1));
      }
    }
    return thrown;
  }

  /** How many elements an object of the test has. */
  long elements(int id) {
    return test.inputs().object(id).count();
  }
}
