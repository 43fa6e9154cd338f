package org.farkas.exec.machine;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.library.LibraryResults;
import org.farkas.exec.library.LibraryVariables;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.expr.Footprints;
import org.farkas.expr.eval.Assignment;
import org.farkas.ir.Type;
import org.farkas.model.Assumption;
import org.farkas.source.CType;
import org.farkas.source.language.Language;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.Played;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;

/**
 * Functions without source: each call's result, and what it writes through its pointers to
 * complete, non-const objects, are inputs.
 */
final class Stubs {
  /**
   * In instructions: what a call takes of the time in which a loop without end that makes one is
   * cut.
   */
  private static final long COST_OF_A_CALL = 100;

  /** In instructions, for each byte that a call makes an input: its variable takes memory. */
  private static final long COST_OF_A_BYTE = 10;

  private final Execution x;
  private final Pointers pointers;
  private final AccessChecks checks;
  private final InputMemory inputMemory;
  private final StubObjects objects;
  private final UnknownEffects effects;
  private final StubOutputs written;
  private final EqualResults equalResults;
  private final FunctionsOfInputs functions;
  private final UnmodelledCalls unmodelled;
  private final LibraryStubs library;
  private final StubActions actions;
  private final StubRules rules;
  private final DerivedPointers derived;
  private final ErrorNumber errorNumber;
  private final ConcreteStubs planned;

  Stubs(
      Execution x,
      Pointers pointers,
      AccessChecks checks,
      InputMemory inputMemory,
      Allocations allocations) {
    this.x = x;
    x.effects = new PlayedEffects(x, this::make);
    this.pointers = pointers;
    this.checks = checks;
    this.inputMemory = inputMemory;
    this.objects = new StubObjects(x.program);
    this.effects = new UnknownEffects(x, pointers);
    this.written = new StubOutputs(x, pointers, objects);
    this.equalResults = new EqualResults(x);
    this.functions = new FunctionsOfInputs(x);
    this.unmodelled = new UnmodelledCalls(x, pointers, checks);
    this.library = new LibraryStubs(x, pointers, effects);
    this.actions = new StubActions(x, allocations);
    this.rules = new StubRules(x);
    this.derived = new DerivedPointers(x, pointers, rules);
    this.errorNumber = new ErrorNumber(x);
    this.planned = new ConcreteStubs(x, objects, effects, written, library, derived);
  }

  void call(String name, Op.Call op) {
    call(name, op, List.of());
  }

  /**
   * @param played the effects that follow the call
   */
  void call(String name, Op.Call op, List<Effect> played) {
    x.state.count(COST_OF_A_CALL);
    x.state.inputState().observed().ifPresent(each -> each.called(name, objects.typeOf(name), op));
    if (x.state.placeSaved() && !effects.ofLibrary(name)) {
      x.decisions.presume(
          "%s does not jump back to where setjmp was called"
              .formatted(StubNames.isPointerStub(name) ? "a function of the inputs" : name + "()"));
    }
    InputState inputs = x.state.inputState();
    boolean concrete = inputs.concrete().isPresent();
    boolean faithful = inputs.layout().faithfulStubs() && (concrete || x.options.presume());
    StubSummary summary = inputs.layout().stubs().of(name);
    if (x.program.neverReturns(name)) {
      throw summary.has(new StubSummary.FailsAssertion())
          ? actions.failedAssertion(name)
          : Interruption.end(new PathEnd.Exited(0));
    }
    CType.Function type =
        objects
            .typeOf(name)
            .orElseThrow(() -> x.unsupported("function '" + name + "' has no source"));
    functions.called(name, type, op);
    if (LibraryResults.fromEnvironment(name)
        && effects.ofLibrary(name)
        && library.environment(op)) {
      return;
    }
    if (effects.ofLibrary(name)) {
      unmodelled.requireArguments(name, op);
      for (String variable : LibraryVariables.setBy(name, x.program.module())) {
        x.decisions.presume(
            "%s() does not change %s".formatted(LibraryNames.spelled(name), variable));
      }
    }
    StubSite site =
        new StubSite(
            name,
            written.typeAt(name, type, op),
            op,
            concrete || faithful ? summary : StubSummary.NONE);
    if (concrete && !Played.isWeak(name, x.program.source())) {
      Stops.atStubCall(x, name);
    }
    if (site.summary().acts() && inputs.nextPlanned(name).isEmpty()) {
      followSummary();
      actions.perform(site);
    } else {
      answer(site, faithful, played);
    }
  }

  /** From here on, a symbolic run leaves out some of what a stub may do, and gives no proofs. */
  private void followSummary() {
    if (!x.concrete()) {
      x.decisions.setAside(Assumption.FAITHFUL_STUBS);
    }
  }

  /** Makes a call whose result and outputs are inputs. */
  private void answer(StubSite site, boolean faithful, List<Effect> played) {
    String name = site.name();
    StubSummary summary = site.summary();
    int first = site.hidden() ? 1 : 0;
    boolean ofLibrary = effects.ofLibrary(name);
    boolean described = faithful && ofLibrary && isDescribed(site);
    boolean opaque = ofLibrary && !described;
    List<Optional<StubBuffers.Extent>> targets = written.resolve(site, opaque);
    SortedMap<Integer, StubSummary.DerivedPointer> offsets = derived.of(site, targets);
    boolean exactErrno = faithful && errorNumber.isRead();
    boolean keepsHandle = faithful && !x.concrete() && getsHandle(site, targets);
    boolean guessed =
        !played.isEmpty()
            || described
            || exactErrno
            || keepsHandle
            || !offsets.isEmpty()
            || summary.first(StubSummary.OnlyReads.class).isPresent()
            || StubObjects.failure(summary, site.type().result()).isPresent();
    if (guessed) {
      followSummary();
    }
    List<UnknownEffects.Place> unknown =
        effects.of(name, site.type(), site.op(), first, targets, opaque, guessed);
    unknown.removeIf(
        place -> exactErrno && x.program.errorNumber().equals(Optional.of(place.object())));
    if (site.hidden()) {
      int operand = pointers.resolve(site.op().arguments()[0], true);
      checks.check(x.bits(operand), x.reference(operand), site.type().result().sizeBytes(), true);
    }
    Optional<EqualResults.Question> repeated = equalResults.asked(name, site.op());
    if (x.concrete()) {
      planned.call(site, targets, offsets);
    } else {
      // The pointers to the buffers that it fills stay as they are.
      played.stream()
          .filter(it -> it.kind() == Effect.Kind.FILL)
          .forEach(it -> targets.set(it.parameter(), Optional.empty()));
      if (keepsHandle) {
        targets.set(0, Optional.empty());
      }
      symbolic(site, targets, offsets, faithful, exactErrno && maySetErrno(site));
    }
    effects.happen(unknown);
    repeated.ifPresent(question -> equalResults.answered(question, site.op()));
  }

  /**
   * Whether the first argument is a structure of the inputs with pointers in it. A real function
   * leaves most of that as it is, so tests that overwrite it come second.
   */
  private boolean getsHandle(StubSite site, List<Optional<StubBuffers.Extent>> targets) {
    return !site.summary().has(new StubSummary.WritesOutput(0))
        && targets.stream()
            .limit(1)
            .flatMap(Optional::stream)
            .anyMatch(
                first ->
                    first.element() instanceof CType.Record
                        && first.element().containsPointer()
                        && Pointers.object(x.reference(first.operand())).kind()
                            == MemoryObject.Kind.INPUT);
  }

  /** Whether a library function that gets pointers is taken to write what its declaration says. */
  private boolean isDescribed(StubSite site) {
    return x.program.source().language() == Language.C
        && Arrays.stream(site.op().argumentTypes()).anyMatch(Type.Pointer.class::isInstance);
  }

  /** A function may set it if its result can show a failure. */
  private static boolean maySetErrno(StubSite site) {
    CType result = site.type().result();
    return result instanceof CType.Pointer || result instanceof CType.Int;
  }

  private void symbolic(
      StubSite site,
      List<Optional<StubBuffers.Extent>> targets,
      SortedMap<Integer, StubSummary.DerivedPointer> offsets,
      boolean faithful,
      boolean setsErrno) {
    String name = site.name();
    InputState inputs = x.state.inputState();
    int call = inputs.callsOf(name);
    Set<Integer> derivedOnly =
        offsets.values().stream()
            .filter(StubSummary.PointsInto.class::isInstance)
            .map(DerivedPointers::place)
            .collect(Collectors.toSet());
    Optional<Integer> result = Optional.empty();
    if (!(site.type().result() instanceof CType.Void)
        && !derivedOnly.contains(StubSummary.RESULT)) {
      result = Optional.of(inputs.nextId());
      make(
          objects.result(
              name, call, site.type().result(), inputs, library.givesInput(name, site.op())));
      library.limit(name, inputs.input(result.get()));
      written.deliver(inputs.objects().get(result.get()), site);
      rules.result(site, result.map(inputs::input));
    }
    TreeMap<Integer, Integer> outputs = new TreeMap<>();
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i).isEmpty()
          || derivedOnly.contains(i)
          || site.summary().has(new StubSummary.OnlyReads(i))) {
        continue;
      }
      StubBuffers.Extent extent = targets.get(i).get();
      if (library.writesResult(name, i)) {
        written.write(inputs.objects().get(result.orElseThrow()), extent.operand());
        continue;
      }
      int id = output(name, i, extent, outputs);
      if (faithful) {
        rules.length(site, i, extent, inputs.objects().get(id), Optional.of(inputs.input(id)));
      }
      written.write(inputs.objects().get(id), extent.operand());
      if (!derivedOnly.contains(StubSummary.RESULT)) {
        rules.output(site, i, extent, Optional.of(inputs.input(id)));
      }
    }
    offsets.keySet().forEach(key -> output(name, key, StubBuffers.Extent.NUMBER, outputs));
    if (setsErrno) {
      output(name, StubCall.ERRNO, StubBuffers.Extent.NUMBER, outputs);
    }
    inputs.addCall(new StubCall(name, call, result, outputs));
    outputs
        .headMap(0)
        .forEach(
            (key, id) ->
                planned.useNumber(
                    site,
                    offsets,
                    key,
                    InputMemory.variable(x.terms, id, ScalarCell.of(inputs.input(id)).getFirst())));
  }

  /** Makes the object of an output of the next call, and returns its id. */
  private int output(
      String name, int key, StubBuffers.Extent extent, Map<Integer, Integer> outputs) {
    InputState inputs = x.state.inputState();
    int id = inputs.nextId();
    make(objects.output(name, inputs.callsOf(name), key, extent, inputs));
    outputs.put(key, id);
    return id;
  }

  /** Makes new objects, the first one with what its pointers lead to. */
  private void make(List<InputObject> fresh) {
    InputState inputs = x.state.inputState();
    PathCondition known = x.state.path();
    inputs.addDynamic(
        fresh, fresh.stream().map(object -> inputMemory.allocate(x.state, object)).toList());
    for (InputObject object : fresh) {
      x.state.count(COST_OF_A_BYTE * object.sizeBytes());
      inputMemory.makeSymbolic(
          x.state, object, inputs.objects().get(object.id()), ShapeOptions.DEFAULT);
    }
    fitModel(known);
  }

  /**
   * A model may have values for the variables of new objects: from another path, on which their
   * numbers were those of other objects, or from a query without their constraints. Where these
   * values violate a constraint, they are reset; nothing on this path looks at them yet.
   *
   * @param known the path before the objects were made
   */
  private void fitModel(PathCondition known) {
    if (x.manyPaths()) {
      return;
    }
    for (PathConstraint constraint : x.state.path().behind(known).orElseThrow()) {
      if (!x.state.evaluator().holds(constraint.term())) {
        Assignment zeros =
            Assignment.EMPTY.restrictedTo(new Footprints().variables(List.of(constraint.term())));
        x.state.adopt(x.state.model().overriddenBy(zeros));
      }
    }
  }
}
