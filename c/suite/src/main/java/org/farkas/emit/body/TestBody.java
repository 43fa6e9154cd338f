package org.farkas.emit.body;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.OracleCheck;
import org.farkas.emit.stubs.CallChecks;
import org.farkas.emit.stubs.EffectText;
import org.farkas.emit.stubs.StubRows;
import org.farkas.emit.stubs.Stubs;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.FlexibleArrays;
import org.farkas.emit.values.ObjectDeclaration;
import org.farkas.emit.values.ObjectInitialisers;
import org.farkas.emit.values.Place;
import org.farkas.emit.values.Watches;
import org.farkas.exec.observe.Accesses;
import org.farkas.model.RunEnd;
import org.farkas.plan.Check;
import org.farkas.plan.TestPlan;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.UsedMembers;

/**
 * The body of one test: inputs, the call, and what is expected afterwards. Frameworks wrap it in
 * their kind of function and define the {@code expect_...} and {@code farkas_...} that it uses.
 */
public final class TestBody {
  private final EmissionRequest request;
  private final EmissionTest test;
  private final Stubs stubs;
  private final Names names;
  private final CodeText out;
  private final FunctionInfo function;
  private final TestObjects objects;
  private final Addresses addresses;
  private final VariableSetUp variables;
  private final List<String> statements = new ArrayList<>();

  private TestBody(
      EmissionRequest request,
      EmissionTest test,
      Stubs stubs,
      Names names,
      SharedSetUp shared,
      CodeText out) {
    this.request = request;
    this.test = test;
    this.stubs = stubs;
    this.names = names;
    this.out = out;
    this.function = request.functionInfo(test);
    this.objects = TestObjects.of(request, test, names);
    this.addresses =
        new Addresses(
            request.source(),
            objects.places(),
            name -> SourceInclude.nameOf(stubs.nameOf(name)),
            UsedMembers.of(request.source(), test.accesses().functions()).names().orElse(Set.of()));
    this.variables = new VariableSetUp(test, objects, addresses, names, shared);
  }

  /**
   * Writes the body, inside braces that the caller has opened.
   *
   * @param fileNames names at file scope; the body's own hide none of them
   * @param compare whether to write expectations
   */
  public static void write(
      EmissionRequest request,
      EmissionTest test,
      Stubs stubs,
      Names fileNames,
      Watches watches,
      SharedSetUp shared,
      CodeText out,
      boolean compare) {
    TestBody body = new TestBody(request, test, stubs, fileNames.nested(), shared, out);
    body.declareLocals();
    body.statements.addAll(body.variables.write(out));
    StubRows rows =
        StubRows.of(body.objects.spellings(), stubs, body.addresses, body.names, out.indent());
    out.lines(rows.declarations());
    body.statements.addAll(rows.statements());
    body.failAllocations();
    body.giveInput();
    body.giveEnvironment();
    body.call(watches, compare);
  }

  private void declareLocals() {
    out.lines(objects.registers);
    Set<Integer> declared = new HashSet<>(objects.variables());
    for (int id : objects.locals()) {
      InputObject object = test.inputs().object(id);
      declared.add(id);
      // A union's pointer may be read as a number.
      boolean aligned =
          test.inputs()
              .ownerSlot(object)
              .map(slot -> slot.type().pointee() instanceof CType.Void || slot.mayBeNumber())
              .orElse(false);
      if (TestObjects.isStream(object)) {
        out.line(StreamDeclaration.of(object, objects, test.inputs()));
        continue;
      }
      boolean mayBeFreed =
          test.skipped().observed().map(end -> end.freed().contains(id)).orElse(true);
      if (request.replacesAllocations()
          && mayBeFreed
          && !(object.isBlank() && object.elementType() instanceof CType.Pointer)
          && object.origin() instanceof InputObject.Pointee) {
        Place place = objects.places().get(id);
        statements.add(
            FlexibleArrays.in(place.element())
                ? OwnNames.mark("farkas_add_input((char *)&%s, %d);")
                    .formatted(place.name(), object.sizeBytes())
                : OwnNames.mark("farkas_input(") + place.name() + ");");
      }
      declare(
          ObjectDeclaration.of(
              objects.places().get(id),
              test.inputs().values().get(id),
              objects.typeExpression(object),
              aligned || request.seesAddresses() || isAccessedWider(object),
              addresses,
              declared::contains,
              out.indent()));
    }
  }

  /** The code takes it for an object of a type that needs more alignment. */
  private boolean isAccessedWider(InputObject object) {
    return test.accesses().overaligned().contains(object.id());
  }

  private void declare(ObjectDeclaration declaration) {
    out.line(declaration.definition());
    statements.addAll(declaration.statements());
  }

  private void giveInput() {
    test.inputs()
        .standardInput()
        .ifPresent(
            bytes ->
                statements.add(
                    OwnNames.mark("farkas_standard_input(") + CharacterText.string(bytes) + ");"));
  }

  private void giveEnvironment() {
    for (InputObject object : test.inputs().layout().objects()) {
      if (object.origin() instanceof InputObject.EnvironmentVariable(String name)) {
        PointerTarget target = test.inputs().values().get(object.id()).targetAt(0L);
        CType.Pointer type = (CType.Pointer) object.elementType();
        String value = ObjectInitialisers.address(addresses, target, type, object.name());
        String text = CharacterText.string(name) + ", " + value + ");";
        statements.add(OwnNames.mark("farkas_environment(") + text);
      }
    }
  }

  private void failAllocations() {
    List<Integer> failing = test.inputs().failingAllocations();
    if (!failing.isEmpty()) {
      List<String> numbers = failing.stream().map(String::valueOf).toList();
      statements.add(OwnNames.mark("farkas_fail_allocations(") + String.join(", ", numbers) + ");");
    }
  }

  private void call(Watches watches, boolean compare) {
    Optional<PreparedCalls> prepared =
        Preparation.named(test.inputs().layout().function(), request.source())
            .map(each -> new PreparedCalls(each, test.inputs(), objects, addresses, names));
    UnitCalls calls =
        prepared.isPresent()
            ? UnitCalls.with(
                prepared.get().unitArguments(), function, test.inputs(), objects, addresses, names)
            : UnitCalls.of(function, test.inputs(), objects, addresses, names);
    boolean returns = compare && test.run().end().kind() == RunEnd.Kind.RETURNED;
    boolean stops = compare && test.run().end().equals(RunEnd.STOPPED);
    TestPlan plan = stubs.plan(request, test);
    StateChecks state = new StateChecks(request, test, plan, objects, addresses, names, out);
    List<String> watching =
        returns || stops ? variables.withSharedWatches(state.watch(watches), watches) : List.of();
    statements.addAll(state.skipsSetUp() ? List.of() : watching);
    EffectText effects =
        new EffectText(test.inputs(), request.source(), objects.places(), addresses);
    statements.addAll(effects.ofStubs(stubs));
    statements.addAll(effects.reads());
    List<Accesses.Write> writes = returns ? state.writes() : List.of();
    List<String> ending =
        writes.isEmpty() && effects.reads().isEmpty()
            ? List.of()
            : List.of(OwnNames.mark("farkas_end_accesses();"));
    if (!out.toString().endsWith("{\n")) {
      out.blank();
    }
    out.lines(statements);
    if (!statements.isEmpty()) {
      out.blank();
    }
    prepared.ifPresent(each -> each.write(out, returns));
    if (returns && CallChecks.forgetsSetUp(request, test)) {
      out.line(OwnNames.mark("farkas_forget_calls();"));
    }
    out.lines(state.skipsSetUp() ? watching : List.of());
    out.lines(effects.tracing(writes));
    if (!test.inputs().stop().none()) {
      calls.writeUntil(test.inputs().stop(), out);
      out.lines(ending);
      if (stops) {
        out.blank().line(OwnNames.markAll("expect_int(farkas_stopped, 1);"));
        state.write(stubs);
      }
      return;
    }
    Optional<OracleCall> oracle =
        test.oracle()
            .filter(_ -> returns || test.finding().isPresent())
            .map(check -> oracle(check, calls));
    oracle.ifPresent(call -> out.lines(call.copies()));
    state.capture().filter(_ -> returns).ifPresent(out::line);
    if (mayReturnImplicitZero()) {
      calls.writeWithImplicitZero(out);
    } else {
      calls.write(out);
    }
    out.lines(ending);
    if (returns) {
      out.blank();
      int start = out.toString().length();
      state.errorNumber();
      state.output();
      compare(calls, plan, state);
      out.lines(effects.checks(writes));
      state.observers(calls.lastResult());
      state.write(stubs);
      if (oracle.isPresent()) {
        out.line(oracle.get().statement(calls.lastResult()));
      }
      state.freeBlocks(calls.lastResult());
      if (out.toString().indexOf(OwnNames.mark("expect_"), start) < 0) {
        out.line(
            "/* No result to check. The suite needs this test for the code that it covers. */");
      }
    } else {
      calls.results().forEach(each -> out.line("(void)" + each + ";"));
      oracle.ifPresent(call -> out.line(call.assertion(calls.lastResult())));
    }
  }

  private OracleCall oracle(OracleCheck check, UnitCalls calls) {
    return new OracleCall(
        request.source(), check, test.inputs(), objects, names, calls.lastArguments());
  }

  /** Whether the run may have left {@code main} at its closing brace (C11 5.1.2.2.3). */
  private boolean mayReturnImplicitZero() {
    return function.name().equals("main")
        && request.source().compilerChoices().openEnds().contains(function.name())
        && function.type().result() instanceof CType.Int result
        && result.widthBits() == Integer.SIZE
        && test.run().returned().filter(value -> value.bits(0, Integer.SIZE) == 0).isPresent();
  }

  /** Compares what the run has left. */
  private void compare(UnitCalls calls, TestPlan plan, StateChecks state) {
    CType type = function.type().result();
    for (String result : calls.results()) {
      long offset = calls.numberOf(result) * type.sizeBytes();
      CodeText checks = new CodeText(out);
      plan.checks(Check.Result.class)
          .filter(_ -> !mayReturnImplicitZero())
          .forEach(
              check ->
                  state
                      .comparisons(checks, check.expected(), objects.spellings().ofResult(function))
                      .part(type, offset, result));
      String text = checks.toString();
      out.raw(text);
      if (!text.contains("(" + result)) {
        out.line("(void)" + result + ";");
      }
    }
  }
}
