package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.syntax.Literals;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** What the stubs of one test do, and the checks of how they were called. */
@NullMarked
final class CppPlans {
  private static final int CHECKED_CALLS = 8;

  private final EmissionTest test;
  private final CppObjects objects;
  private final List<String> plans = new ArrayList<>();
  private final List<String> checks = new ArrayList<>();
  private final Set<String> owners = new LinkedHashSet<>();

  CppPlans(EmissionTest test, CppObjects objects, List<CppStub> stubs) {
    this.test = test;
    this.objects = objects;
    stubs.forEach(this::add);
  }

  /** The statements that precede the test's objects. */
  List<String> plans() {
    return plans;
  }

  /** The statements that follow the destruction of these. */
  List<String> checks() {
    return checks;
  }

  /** The fakes and callbacks that were called. */
  Set<String> owners() {
    return owners;
  }

  /** The variable through which a stub finds the plan of the running test. */
  private static String current(CppStub stub) {
    return stub.name() + "_current";
  }

  /** The definition of a stub in a suite. */
  static String definition(CppStub stub) {
    String arguments =
        stub.passed().stream().map(CppStub.Passed::expression).collect(Collectors.joining(", "));
    String call = "farkas_call(%s, {%s})".formatted(current(stub), arguments);
    String unused =
        IntStream.range(0, stub.parameters())
            .filter(i -> stub.passed().stream().noneMatch(each -> each.position() == i))
            .mapToObj("(void)a%d; "::formatted)
            .collect(Collectors.joining());
    return "farkas_stub<%s> *%s;\n%s {\n  %s%s\n}\n"
        .formatted(resultType(stub), current(stub), stub.head(), unused, stub.ending(call));
  }

  private static String resultType(CppStub stub) {
    return stub.resultType().equals("void") ? "farkas_nothing" : stub.resultType();
  }

  private List<StubCall> planned(String symbol) {
    int made = test.run().stubCalls().getOrDefault(symbol, 0);
    return test.inputs().stubCalls().stream()
        .filter(each -> each.function().equals(symbol) && each.call() < made)
        .toList();
  }

  private void add(CppStub stub) {
    int made = test.run().stubCalls().getOrDefault(stub.symbol(), 0);
    if (made == 0) {
      return;
    }
    owners.add(stub.owner());
    String name = objects.fresh(stub.name() + "_stub");
    List<StubCall> calls = planned(stub.symbol());
    String results =
        calls.stream()
            .flatMap(each -> each.result().stream())
            .map(objects::expression)
            .collect(Collectors.joining(", "));
    plans.add(
        "farkas_stub<%s> %s(%s, {%s});".formatted(resultType(stub), name, current(stub), results));
    for (StubCall call : calls) {
      call.outputs()
          .forEach(
              (parameter, id) ->
                  plans.add(
                      "%s.writes(%d, %d, %s);"
                          .formatted(name, call.call(), parameter, objects.variable(id))));
    }
    planned(stub.throwing()).forEach(call -> addThrow(stub, name, call));
    checks.add("EXPECT_EQ(%s.calls(), %du);".formatted(name, made));
    List<ObservedCall> observed = test.callsOf(stub.symbol());
    for (int i = 0; i < Math.min(CHECKED_CALLS, Math.min(made, observed.size())); i++) {
      check(stub, name, i, observed.get(i));
    }
  }

  private void addThrow(CppStub stub, String name, StubCall call) {
    int choice = (int) test.inputs().values().get(call.result().orElseThrow()).bits(0, Byte.SIZE);
    if (choice >= 1 && choice <= stub.exceptions().size()) {
      plans.add(
          "%s.throws(%d, [] { throw %s; });"
              .formatted(name, call.call(), stub.exceptions().get(choice - 1)));
    }
  }

  private void check(CppStub stub, String name, int call, ObservedCall observed) {
    for (Map.Entry<Integer, ObservedCall.Argument> each : observed.arguments().entrySet()) {
      CType type = stub.passed().get(each.getKey()).type();
      if ((type instanceof CType.Enumeration it ? it.underlying() : type) instanceof CType.Int it) {
        long bits = each.getValue().value().bits(0, it.widthBits());
        long number = it.signed() ? Literals.extended(bits, it.widthBits()) : bits;
        checks.add(
            "EXPECT_EQ(%s.argument(%d, %d), %s);"
                .formatted(
                    name, call, each.getKey(), number == Long.MIN_VALUE ? "LLONG_MIN" : number));
      }
    }
  }
}
