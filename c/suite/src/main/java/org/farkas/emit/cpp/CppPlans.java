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
import org.farkas.plan.CppCheck;
import org.farkas.source.CppStub;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Line;
import org.farkas.testcase.StubCall;

/** What the stubs of one test do. */
final class CppPlans {
  private static final int SHORT_BODY = 60;

  /** A structure of zeros. */
  private static final Expression EMPTY = new Text("{}");

  private final EmissionTest test;
  private final CppObjects objects;
  private final StubVariables variables;
  private final Map<CppStub, List<Expression>> results = new LinkedHashMap<>();
  private final Map<CppStub, List<String>> effects = new HashMap<>();

  CppPlans(EmissionTest test, CppObjects objects, List<CppStub> stubs, StubVariables variables) {
    this.variables = variables;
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
    return variables.of(stub);
  }

  /** The statements with a stub's plan. They precede the test's objects. */
  List<Statement> plan(CppStub stub) {
    List<Expression> values = results.getOrDefault(stub, List.of());
    List<Statement> lines = new ArrayList<>();
    if (values.size() == 1) {
      lines.add(Statement.line(name(stub) + ".returns(%s);", values.getFirst()));
    } else if (!values.isEmpty()) {
      lines.add(new Line(Expression.wrapped(name(stub) + ".returns({", values, "});")));
    }
    lines.addAll(Statement.lines(effects.getOrDefault(stub, List.of())));
    return lines;
  }

  /** The definition of a stub in a suite. */
  static String definition(CppStub stub, String variable) {
    List<CppStub.Part> recorded = stub.recorded();
    String arguments =
        recorded.stream().map(CppStub.Part::expression).collect(Collectors.joining(", "));
    String call = "farkas_call(%s, {%s})".formatted(variable, arguments);
    String unused =
        IntStream.range(0, stub.parameters())
            .filter(i -> recorded.stream().noneMatch(each -> each.position() == i))
            .mapToObj("(void)a%d; "::formatted)
            .collect(Collectors.joining());
    return "farkas_stub<%s> %s;\n%s {%s}\n"
        .formatted(resultType(stub), variable, stub.head(), body(unused, stub, call));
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
    return stub.resultType().equals("void") ? "" : stub.resultType();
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
    List<Expression> values = ids.stream().map(id -> result(stub, id)).toList();
    results.put(stub, values.reversed().stream().dropWhile(CppPlans::isZero).toList().reversed());
    List<String> lines = new ArrayList<>();
    for (StubCall call : calls) {
      call.outputs().forEach((parameter, id) -> lines.add(write(stub, call.call(), parameter, id)));
    }
    thrown(stub)
        .forEach(
            (call, exception) ->
                lines.add("%s.throws(%d, [] { throw %s; });".formatted(name, call, exception)));
    effects.put(stub, lines);
  }

  static boolean isZero(Expression value) {
    return value.equals(EMPTY)
        || (value instanceof Text(String code) && CppCheck.ZEROS.contains(code));
  }

  /** The expression for what one call returns. */
  Expression result(CppStub stub, int id) {
    objects.suggestName(id, stem(stub) + "_result");
    return objects.isEmptyStructure(id) ? EMPTY : objects.expression(id);
  }

  /** The expression for what one call writes through a parameter. */
  String output(CppStub stub, int id) {
    objects.suggestName(id, stem(stub) + "_output");
    return isNumber(id) ? objects.expression(id).text() : objects.variable(id);
  }

  private String stem(CppStub stub) {
    return name(stub).replaceFirst(CppObjects.STUB + "$", "");
  }

  private boolean isNumber(int id) {
    return elements(id) == 1 && test.inputs().object(id).elementType().isNumber();
  }

  /** The type of a number decides how many bytes are written. */
  private String write(CppStub stub, int call, int parameter, int id) {
    String value = output(stub, id);
    String type =
        isNumber(id) ? CppValues.declaration(test.inputs().object(id).elementType(), "") : "";
    // A reference to a static member would need its definition.
    String exact =
        type.isEmpty() || value.startsWith("static_cast<")
            ? value
            : CppValues.exactly(type, value, true);
    boolean deduced = !exact.startsWith("static_cast<") || value.contains("::");
    return "%s.writes%s(%d, %d, %s);"
        .formatted(
            name(stub),
            deduced ? "" : "<" + type + ">",
            call,
            stub.recordedIndex(parameter),
            deduced ? exact : value);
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
