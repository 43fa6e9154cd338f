package org.farkas.emit.stubs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.CallConditions;
import org.farkas.emit.values.Comparisons;
import org.farkas.emit.values.InputSpellings;
import org.farkas.emit.values.PointeeChecks;
import org.farkas.emit.values.ValueChecks;
import org.farkas.plan.Check;
import org.farkas.plan.TestPlan;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.Played;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the checks of the stub calls of one test. */
@NullMarked
public record CallChecks(
    EmissionRequest request,
    EmissionTest test,
    Addresses addresses,
    InputSpellings spellings,
    Names names,
    CodeText out) {
  /** Structures are compared for so many calls of a stub. */
  private static final int CALLS_WITH_STRUCTURES = 4;

  /** Whether a test forgets the calls of its set-up before it calls the function under test. */
  public static boolean forgetsSetUp(EmissionRequest request, EmissionTest test) {
    return !request.assertedCalls().all()
        && test.finding().isEmpty()
        && !Played.isIn(test.inputs(), request.source())
        && test.inputs().stop().none()
        && test.calls().stream().anyMatch(ObservedCall::setUp)
        && test.calls().stream()
                .filter(it -> !Played.isWeak(it.function(), request.source()))
                .count()
            == test.run().stubCalls().values().stream().mapToInt(n -> n).sum();
  }

  /** Writes the checks of all stubs. */
  public void write(Stubs stubs, TestPlan plan) {
    int allCalls = 0;
    for (Stub stub : stubs.all()) {
      if (stub.irName().equals(test.inputs().kind().unit())) {
        continue;
      }
      plan.checks(Check.Query.class)
          .filter(each -> each.stub().equals(stub.irName()))
          .filter(each -> !isGetter(stub, each.calls()))
          .forEach(each -> query(stub, each.calls()));
      Check.Command command =
          plan.checks(Check.Command.class)
              .filter(each -> each.stub().equals(stub.irName()))
              .findFirst()
              .orElse(new Check.Command(stub.irName(), 0, List.of()));
      allCalls += stub.weak() ? 0 : command.count();
      if (stub.weak()
          ? stub.command()
              && (!stub.returnsValue() || command.count() > 0)
              && request.testsOfSameUnit(test).stream()
                  .anyMatch(it -> !it.callsOf(stub.irName()).isEmpty())
          : command.count() > 0) {
        out.line(OwnNames.mark("expect_int(%s, %d);").formatted(stub.calls(), command.count()));
        for (int i = 0; i < command.first().size(); i++) {
          if (command.count() > 1 && fitsOneLine(stub)) {
            List<String> conditions = new ArrayList<>();
            arguments(
                stub,
                i == 0
                    ? command.first().get(i)
                    : withoutHandle(stub, command.first().get(i), command.first().getFirst()),
                i,
                "",
                conditions);
            expect(
                OwnNames.mark("expect_nth_call(%s, %d, ").formatted(stub.stem(), i + 1),
                conditions);
          } else {
            arguments(
                stub, command.first().get(i), i, "%s[%d].".formatted(stub.arguments(), i), null);
          }
        }
      }
    }
    if (commands(stubs) > (allCalls > 0 ? 1 : 0)) {
      out.line(OwnNames.markAll("expect_int(farkas_stub_calls(), %d);").formatted(allCalls));
    }
    plan.checks(Check.Order.class)
        .map(order -> order.first().stream().map(stubs::find).flatMap(Optional::stream).toList())
        .filter(
            calls ->
                calls.stream().noneMatch(it -> it.irName().equals(test.inputs().kind().unit())))
        .forEach(
            calls ->
                out.call(
                    OwnNames.mark("expect_order"),
                    calls.stream().map(it -> "&" + it.calls()).toList(),
                    ";"));
  }

  /** How many commands the tests of the same function call. */
  private long commands(Stubs stubs) {
    List<EmissionTest> tests = request.testsOfSameUnit(test);
    return stubs.all().stream()
        .filter(
            it ->
                it.command()
                    && !it.weak()
                    && tests.stream().anyMatch(each -> callsIn(each, it) > 0))
        .count();
  }

  private static int callsIn(EmissionTest test, Stub stub) {
    return test.run().stubCalls().getOrDefault(stub.irName(), 0);
  }

  private void query(Stub stub, List<ObservedCall> calls) {
    Set<List<String>> written = new HashSet<>();
    for (ObservedCall call : calls) {
      List<String> conditions = new ArrayList<>();
      arguments(stub, call, written.size(), "", conditions);
      if (written.add(conditions)) {
        expect(OwnNames.mark("expect_call(") + stub.stem() + ", ", conditions);
      }
    }
  }

  private void expect(String head, List<String> conditions) {
    if (conditions.isEmpty()) {
      return;
    }
    StringBuilder line = new StringBuilder(head).append(conditions.getFirst());
    for (String each : conditions.subList(1, conditions.size())) {
      if (out.indent() + line.length() + each.length() + " && );".length() > CodeText.WIDTH) {
        out.line(line.toString());
        line = new StringBuilder(" ".repeat(2 * CodeText.INDENT - 1));
      }
      line.append(" && ").append(each);
    }
    out.line(line + ");");
  }

  /** Whether conditions can say all about the arguments of a stub, and save lines. */
  private static boolean fitsOneLine(Stub stub) {
    return stub.type().parameters().size() > 1
        && stub.type().parameters().stream()
            .allMatch(it -> it.isInteger() || it instanceof CType.Pointer)
        && stub.pointees().entrySet().stream()
            .allMatch(
                it ->
                    it.getValue().kind() != KeptPointee.Kind.VALUE
                        || new StubRecord(stub).pointee(it.getKey()).isInteger());
  }

  /** A call without its first argument, if that is the same handle as in the first call. */
  private static ObservedCall withoutHandle(Stub stub, ObservedCall call, ObservedCall first) {
    Map<Integer, Contents> values = new HashMap<>(call.values());
    if (stub.type().parameters().getFirst() instanceof CType.Pointer
        && !stub.pointees().containsKey(0)
        && Objects.equals(values.get(0), first.values().get(0))) {
      values.remove(0);
    }
    return new ObservedCall(call.function(), values, call.pointees(), call.setUp());
  }

  /** Whether the code only asks a stub about one of its own arguments, as with a getter. */
  private boolean isGetter(Stub stub, List<ObservedCall> calls) {
    return stub.type().parameters().size() == 1
        && calls.size() < test.calls().size()
        && calls.stream()
            .map(call -> call.values().get(0))
            .allMatch(
                argument ->
                    argument != null
                        && argument.value().targetAt(0)
                            instanceof PointerTarget.Into(int id, long offset)
                        && offset == 0
                        && id < test.inputs().objectCount()
                        && test.inputs().object(id).elementType() instanceof CType.Record
                        && test.inputs().object(id).origin().equals(new InputObject.Pointee(0, 0)));
  }

  /**
   * Compares the arguments of a call.
   *
   * @param number of the call among those that are checked
   * @param record what stands before the members of the stub's record
   * @param conditions if not null, it gets the comparisons as conditions, and nothing is written
   */
  private void arguments(
      Stub stub, ObservedCall call, int number, String record, @Nullable List<String> conditions) {
    StubRecord recorded = new StubRecord(stub);
    for (int i = 0; i < stub.parameterNames().size(); i++) {
      Contents value = call.values().get(i);
      if (value == null || !recorded.holds(i)) {
        continue;
      }
      CType type = stub.type().parameters().get(i);
      KeptPointee kept = stub.pointees().get(i);
      Contents pointee = call.pointees().get(i);
      boolean follow = kept != null && kept.worthChecking(test, call, i, (CType.Pointer) type);
      boolean named =
          type instanceof CType.Pointer pointer
              && value.value().pointers().values().stream()
                  .anyMatch(target -> addresses.of(target, pointer).isPresent());
      boolean localOutput =
          type instanceof CType.Pointer pointer
              && addresses.of(value.value().targetAt(0), pointer).isEmpty()
              && stub.outputs().containsKey(i);
      if ((!follow && !localOutput)
          || (named && !(kept != null && kept.kind() == KeptPointee.Kind.TEXT))) {
        comparisons(value, spellings.ofArgument(stub.irName(), i, type), conditions)
            .value(type, record + stub.parameterNames().get(i));
      }
      if (!follow || kept == null || pointee == null) {
        continue;
      }
      String member = record + recorded.pointeeMember(i);
      int length = kept.length(call, i).orElse(0);
      ValueChecks contents =
          comparisons(
              pointee, spellings.ofArgument(stub.irName(), i, recorded.pointee(i)), conditions);
      switch (kept.kind()) {
        case TEXT -> text(member, Arrays.copyOf(pointee.value().bytes(), length), conditions);
        case COUNTED_BYTES, BYTES -> contents.knownBytes(member, 0, length);
        case VALUE -> {
          if (number < CALLS_WITH_STRUCTURES
              || !(recorded.pointee(i) instanceof CType.Record
                  || recorded.pointee(i) instanceof CType.Array)) {
            contents.value(recorded.pointee(i), member);
          }
        }
      }
    }
    for (int i = 0; i < stub.variableInts() && recorded.holds(0); i++) {
      Contents value = call.values().get(stub.parameterNames().size() + i);
      if (value != null) {
        comparisons(value, ValueSpelling.PLAIN, conditions)
            .value(CType.Int.INT, "%s%s[%d]".formatted(record, recorded.variableMember(), i));
      }
    }
  }

  private void text(String member, byte[] text, @Nullable List<String> conditions) {
    if (PointeeChecks.namesSource(text, request.includePath())) {
      return;
    }
    String expected = CharacterText.string(text);
    if (conditions == null) {
      out.call(OwnNames.mark("expect_chars"), List.of(member, expected), ";");
    } else {
      conditions.add(OwnNames.mark("farkas_with_text(%s, %s)").formatted(member, expected));
    }
  }

  private ValueChecks comparisons(
      Contents contents, ValueSpelling spelling, @Nullable List<String> conditions) {
    SkippedBytes.Mask mask = SkippedBytes.Mask.of(contents);
    return conditions == null
        ? new Comparisons(
            addresses, names, out, contents.value(), mask, spelling, PointeeChecks.NONE)
        : new CallConditions(addresses, contents, spelling, conditions);
  }
}
