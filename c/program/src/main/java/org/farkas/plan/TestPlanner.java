package org.farkas.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.farkas.exec.observe.Accesses;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.exec.observe.Observation;
import org.farkas.ir.MutantSwitch;
import org.farkas.model.RunEnd;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.Played;

/** Chooses the checks of a program's tests from what their runs have done. */
public final class TestPlanner {
  private static final Set<String> STANDARD_STREAMS = Set.of("stdin", "stdout", "stderr");

  /** The functions of the standard library that pass their arguments to a constructor. */
  private static final Pattern BUILDERS = Pattern.compile("make_\\w+|(try_)?emplace\\w*");

  private final SourceModel source;
  private final AssertedCalls asserted;
  private final Map<String, CppStub> cppStubs = new HashMap<>();

  /** The IR names of the variables that a test can read. */
  private final Set<String> variables = new HashSet<>(Set.of(MutantSwitch.OBJECT_STATE));

  /**
   * Creates a planner.
   *
   * @param cppStubs none for C
   */
  public TestPlanner(SourceModel source, AssertedCalls asserted, List<CppStub> cppStubs) {
    this.source = source;
    this.asserted = asserted;
    cppStubs.forEach(each -> this.cppStubs.put(each.symbol(), each));
    source.variables().stream()
        .filter(each -> each.enclosingFunction().isEmpty() && !each.leftToLibrary())
        .forEach(each -> variables.add(each.irName()));
  }

  /** The test that expects this run of the inputs. */
  public TestPlan plan(InputVector inputs, Outcome run) {
    List<Check> checks = new ArrayList<>(List.of(new Check.Ends(run.end())));
    if (goesOnAfter(run.end())) {
      run.printed().filter(text -> !text.isEmpty()).map(Check.Output::new).ifPresent(checks::add);
      run.result().map(Check.Result::new).ifPresent(checks::add);
      addObjects(inputs, run, checks);
      addCalls(inputs, run, checks);
      run.details().ifPresent(end -> addHeap(inputs, end, checks));
      Accesses accesses = run.details().map(Observation.End::accesses).orElse(Accesses.NONE);
      if (accesses.errorNumber() != 0) {
        checks.add(new Check.ErrorNumber(accesses.errorNumber()));
      }
      if (accesses.hasOrder()) {
        checks.add(new Check.Writes(accesses.registers()));
      }
    }
    return new TestPlan(inputs, List.copyOf(checks), this);
  }

  /** The rules for the objects of a C++ test. */
  ObjectParts objectParts(InputVector inputs, boolean hasOutput) {
    return new ObjectParts(effects(inputs), hasOutput);
  }

  private CppEntry.Effects effects(InputVector inputs) {
    return source
        .function(inputs.layout().function())
        .flatMap(FunctionInfo::entry)
        .orElseThrow()
        .effects();
  }

  SourceModel source() {
    return source;
  }

  /** Whether a test's statements after the call run. */
  static boolean goesOnAfter(RunEnd end) {
    return end.equals(RunEnd.RETURNED) || end.equals(RunEnd.STOPPED);
  }

  private void addObjects(InputVector inputs, Outcome run, List<Check> checks) {
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      if (isVisible(object)) {
        ObjectValue before = inputs.values().get(id);
        run.object(object)
            .filter(after -> !isConstant(object, inputs) || !after.value().equals(before))
            .ifPresent(after -> checks.add(new Check.State(object, after)));
      }
    }
    if (source.language().has(Language.Trait.GENERATED_ENTRIES)) {
      run.variables().stream()
          .filter(variables::contains)
          .forEach(
              name ->
                  run.variable(name)
                      .ifPresent(after -> checks.add(new Check.Variable(name, after))));
    }
  }

  /** Only the C library knows what the contents of a stream mean. */
  private boolean isVisible(InputObject object) {
    if (object.holdsInput() || object.sizeBytes() == 0) {
      return false;
    }
    return switch (object.origin()) {
      case InputObject.Pointee _ -> !CType.Opaque.isStream(object.elementType());
      case InputObject.Fixed _ -> true;
      case InputObject.Global it -> variables.contains(it.irName());
      case InputObject.InitialVariable it ->
          variables.contains(it.irName()) && !isStandardStream(object);
      case InputObject.Parameter _,
          InputObject.StandardInput _,
          InputObject.EnvironmentVariable _,
          InputObject.StubResult _,
          InputObject.StubOutput _ ->
          false;
    };
  }

  private static boolean isStandardStream(InputObject object) {
    return object.elementType() instanceof CType.Pointer pointer
        && CType.Opaque.isStream(pointer.pointee())
        && STANDARD_STREAMS.contains(object.name());
  }

  /** Whether the code gets an object as a constant, so that it needs no check unless it changes. */
  private static boolean isConstant(InputObject object, InputVector inputs) {
    return object.origin() instanceof InputObject.Global global
        ? global.foreignConstant()
        : inputs.ownerSlot(object).filter(slot -> slot.type().pointeeConst()).isPresent();
  }

  private void addHeap(InputVector inputs, Observation.End end, List<Check> checks) {
    new TreeMap<>(end.objects())
        .tailMap(inputs.objectCount())
        .forEach((id, contents) -> checks.add(new Check.Pointee(id, contents)));
    end.freed().stream()
        .sorted()
        .filter(
            id ->
                inputs.object(id).origin() instanceof InputObject.Pointee
                    && isVisible(inputs.object(id)))
        .forEach(id -> checks.add(new Check.Freed(id)));
    // The destructors of C++ run after the checks.
    if (end.allocations() > 0 && !source.language().has(Language.Trait.CLASS_LIBRARY)) {
      checks.add(new Check.LiveBlocks(end.liveBlocks()));
    }
  }

  private void addCalls(InputVector inputs, Outcome run, List<Check> checks) {
    int most = AssertedCalls.checkedCalls(source.language());
    Set<String> ordered = new HashSet<>();
    run.callCounts()
        .forEach(
            (stub, count) -> {
              StubSummary summary = inputs.layout().stubs().of(stub);
              List<ObservedCall> first =
                  withoutAccidents(run.callsOf(stub).stream().limit(most).toList(), summary);
              switch (roleOf(stub, inputs)) {
                case COMMAND -> {
                  checks.add(new Check.Command(stub, count, first));
                  if (hasOrder(stub, summary)) {
                    ordered.add(stub);
                  }
                }
                case QUERY -> checks.add(new Check.Query(stub, first));
                case UNCHECKED -> {}
              }
            });
    Check.Order.of(ordered, run)
        .filter(it -> asserted.strict() && it.first().stream().distinct().count() > 1)
        .ifPresent(checks::add);
  }

  /** Whether a command has a place in the {@linkplain Check.Order order}. */
  public boolean hasOrder(String stub, StubSummary summary) {
    return !summary.acts() && !Played.isWeak(stub, source);
  }

  /**
   * The calls without the sizes of allocations, and without what earlier calls have left in a
   * buffer that the first call got uninitialised. Only strict checks have variable arguments.
   */
  private List<ObservedCall> withoutAccidents(List<ObservedCall> calls, StubSummary summary) {
    List<ObservedCall> plain = new ArrayList<>();
    for (ObservedCall call : calls) {
      Map<Integer, ObservedCall.Contents> values = new HashMap<>(call.values());
      summary
          .all(StubSummary.Allocates.class)
          .forEach(it -> values.keySet().removeAll(List.of(it.size(), it.count())));
      source
          .function(call.function())
          .filter(it -> it.type().variadic() && !asserted.strict())
          .ifPresent(it -> values.keySet().removeIf(i -> i >= it.type().parameters().size()));
      Map<Integer, ObservedCall.Contents> pointees = new HashMap<>(call.pointees());
      calls
          .getFirst()
          .pointees()
          .forEach(
              (parameter, contents) -> {
                if (contents.unknown().cardinality() == contents.value().sizeBytes()) {
                  pointees.remove(parameter);
                }
              });
      plain.add(new ObservedCall(call.function(), values, pointees, call.setUp()));
    }
    return plain;
  }

  StubRole roleOf(String name, InputVector inputs) {
    if (Played.isWeak(name, source)
        && !(source.function(name).orElseThrow().type().result() instanceof CType.Void)
        && inputs.stubCalls().stream().noneMatch(it -> it.function().equals(name))) {
      return StubRole.UNCHECKED; // the test checks what its body does
    }
    CppStub stub = cppStubs.get(name);
    if (stub == null || asserted.all()) {
      return asserted.isCommand(name, inputs) ? StubRole.COMMAND : StubRole.QUERY;
    }
    if (stub.procedure()) {
      return CppStub.isDebugOutput(name, inputs.layout().function())
          ? StubRole.UNCHECKED
          : StubRole.COMMAND;
    }
    if ((asserted.strict() && stub.isActingCallback())
        || inputs.stubCalls().stream()
            .anyMatch(call -> call.function().equals(name) && !call.outputs().isEmpty())) {
      return StubRole.COMMAND;
    }
    CppEntry.Effects effects = effects(inputs);
    if (!stub.isSpecialMember()) {
      return effects.observers().discarded().contains(stub.simpleName())
          ? StubRole.COMMAND
          : StubRole.QUERY;
    }
    // Other constructors are called only by stubs, or by default initialisers.
    return effects.callees().stream()
            .anyMatch(it -> it.equals(stub.simpleName()) || BUILDERS.matcher(it).matches())
        ? StubRole.QUERY
        : StubRole.UNCHECKED;
  }
}
