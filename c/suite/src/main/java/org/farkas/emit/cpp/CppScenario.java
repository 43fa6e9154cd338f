package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.emit.cpp.values.CheckStatements;
import org.farkas.emit.cpp.values.CppEffects;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.emit.cpp.values.InputChanges;
import org.farkas.emit.cpp.values.RecordedChecks;
import org.farkas.emit.cpp.values.ViewChecks;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.NativeOutcome;
import org.farkas.plan.CppCheck;
import org.farkas.plan.RecordedObjects;
import org.farkas.plan.RecordedObjects.Role;
import org.farkas.plan.TestPlan;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Evaluation;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.cpp.CppObstacles;

/**
 * The parts of a test whose unit returns, throws or exits: set-up, call and checks. {@link
 * SuiteStatements} puts them in order.
 */
final class CppScenario {
  static final Statement END_OF_SET_UP = Statement.line("farkas_end_set_up();");

  /** Precedes the plans of stubs, and outlives the test's objects. */
  static final Statement STUBS = Statement.line("farkas_stubs farkas_plans;");

  final EmissionTest emitted;
  final CppTestBody.Context context;
  final CppEntry entry;
  final CppObjects objects;
  final CppRecording recording;
  final RecordedChecks recorded;
  final ViewChecks views;
  final CppCalls calls;
  final CppPlans plans;
  final CheckedStubs checkedStubs;
  final RecordedObjects state;
  final TestPlan plan;
  final InputChanges changes;
  final CppEffects played;
  final Expression call;
  final List<CppCheck> resultViews;
  final boolean constructs;
  final boolean destroys;

  /** If the run exits, its entry has no result, and any of its calls may be the last. */
  final Optional<Integer> exitCode;

  CppScenario(
      EmissionTest test,
      FunctionInfo function,
      CppTestBody.Context context,
      CppObjects objects,
      CppRecording recording) {
    CppFunction unit = function.cpp().orElseThrow();
    this.emitted = test;
    this.exitCode = CppObstacles.exitCode(test.run());
    this.context = context;
    this.entry = unit.entry().orElseThrow();
    this.objects = objects;
    this.recording = recording;
    CppValues values = context.values();
    CppEntry.Observers observers = entry.effects().observers();
    recorded =
        new RecordedChecks(recording, observers, values, ValueSlot.result(unit.qualifiedName()));
    views =
        new ViewChecks(
            (CType.Record) function.type().result(),
            test.run()
                .returned()
                .orElseGet(() -> ObjectValue.zero(function.type().result().sizeBytes())),
            test.skipped().ofReturned(),
            objects,
            recorded::slot);
    calls =
        new CppCalls(
            unit,
            objects,
            views.number(CppEntry.STEP),
            (int) views.number(CppEntry.THROWN),
            this::preparing);
    calls.buildArguments(entry.unit());
    boolean built = !calls.ended();
    call = built ? calls.expressions.expression(entry.unit()) : new Text("");
    boolean returns = built && exitCode.isEmpty() && !calls.throwsIn(entry.unit(), call);
    destroys = returns && unit.qualifiedName().contains("~");
    constructs = returns && !destroys && entry.unit().form() == CppCall.Form.VALUE;
    resultViews = returns ? views.of(entry.result(), new Name(CppObjects.RESULT)) : List.of();

    plan = context.planner().plan(test.inputs(), new NativeOutcome(test, true));
    played = new CppEffects(plan, objects, values);
    changes = new InputChanges(plan, objects, played);
    plans = new CppPlans(test, objects, context.stubs(), context.variables());
    state =
        new RecordedObjects(
            built && !destroys ? roots(returns) : List.of(),
            plans.called().stream().anyMatch(CppStub::isSpecialMember));
    checkedStubs =
        new CheckedStubs(
            plans,
            recording,
            stub -> new StubChecks(stub, plans.name(stub), test, objects, values),
            plan);
  }

  private Statement preparing(CppCall preparation, Expression value) {
    CppEntry.View result = entry.earlier().get(preparation.id());
    List<CppCheck> checks =
        views.of(result == null || exitCode.isPresent() ? List.of() : List.of(result), value);
    boolean unused =
        preparation.form() == CppCall.Form.METHOD && !entry.procedures().contains(preparation.id());
    return CheckStatements.of(checks.stream().filter(CppCheck::isKnown).toList()).stream()
        .findFirst()
        .orElse(new Evaluation(value, unused));
  }

  private List<RecordedObjects.Root> roots(boolean returns) {
    List<RecordedObjects.Root> roots = new ArrayList<>();
    for (CppArgument.Instance each : entry.instances()) {

      String name = calls.variable(each).orElse("");
      if (!name.isEmpty() && each.passing().use() != CppArgument.Use.MOVED) {
        List<CppCheck> known = returns ? views.of(calls.views(each), new Name(name)) : List.of();
        roots.add(recorded.root(name, known, roleOf(each)));
      }
    }
    for (String name : entry.effects().observers().variables()) {
      roots.add(recorded.root(name, List.of(), Role.OTHER));
    }
    return roots;
  }

  private Role roleOf(CppArgument.Instance object) {
    if (!entry.unit().arguments().contains(object)) {
      return Role.OTHER;
    }
    if (constructs) {
      return Role.BUILT;
    }
    if (entry.effects().constant() && entry.unit().arguments().getFirst().equals(object)) {
      return Role.READ;
    }
    return object.passing().parameterType().startsWith("const ") ? Role.OTHER : Role.PASSED;
  }

  /** The fakes and callbacks that it needs. */
  Stream<String> doubles() {
    return Stream.concat(
        calls.expressions.doubles.stream(), plans.called().stream().map(CppStub::owner));
  }

  /** What the unit changes and calls; the other tests of the function then watch it, too. */
  Stream<String> effects() {
    return Stream.of(state.changed(), changes.changed(), checkedStubs.commands())
        .flatMap(Collection::stream);
  }

  boolean hasResult() {
    return !calls.ended() && entry.effects().returnsValue();
  }

  /** Whether the calls of stubs are checked after the destructors have run. */
  boolean checksCallsLast() {
    return destroys || context.allCalls();
  }

  /** The statements that precede the unit, and that of a constructor. */
  List<Statement> setUp(List<Statement> beforeUnit) {
    List<Statement> lines = new ArrayList<>(calls.lines);
    lines.addAll(lines.size() - (constructs ? 1 : 0), beforeUnit);
    return lines;
  }

  /** The statements that give the test its plain inputs. Its calls and checks may declare some. */
  List<Statement> inputs() {
    return Stream.concat(
            Statement.lines(ConsoleText.setUp(emitted)).stream(), objects.setUp().stream())
        .toList();
  }

  /** The variable with the object of a method. */
  Optional<String> receiver() {
    return entry.unit().hasReceiver()
            && entry.unit().arguments().getFirst() instanceof CppArgument.Instance object
        ? calls.variable(object)
        : Optional.empty();
  }

  /** The statements that prepare a stub. */
  List<Statement> plan(CppStub stub, boolean withArguments) {
    List<Statement> lines = new ArrayList<>(plans.plan(stub));
    lines.addAll(played.of(stub, plans.name(stub)));
    lines.addAll(
        withArguments ? Statement.lines(checkedStubs.checks().apply(stub).reads()) : List.of());
    return lines;
  }
}
