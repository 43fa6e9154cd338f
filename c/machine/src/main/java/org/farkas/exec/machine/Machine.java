package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.farkas.base.Deadline;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.LoopEffects;
import org.farkas.exec.memory.Addresses;
import org.farkas.exec.memory.MemoryAccess;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.observe.Observation;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.Played;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.Stop;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceWord;

/**
 * Runs one program, symbolically state by state, or concretely. Not thread-safe, nor are its
 * states; all of them share the machine's term context.
 */
public final class Machine {
  /** So many calls of each stub get a plan from {@link #withCalls}. */
  public static final int MAX_ADDED_CALLS = 8;

  /** So many calls of functions without source are observed in a run. */
  public static final int MAX_OBSERVED_CALLS = 10_000;

  /** The most instructions of a round that is seen to repeat. */
  private static final int LONGEST_ROUND = 5_000;

  /** After so many instructions a run is first looked at for whether it repeats. */
  private static final long FIRST_LOOK = 50_000;

  /** Each operation on a result of math.h adds terms, even in a run on given inputs. */
  private static final int MAX_INEXACT_TERMS = 100_000;

  private final ProgramImage program;
  private final Execution execution;
  private final Interpreter interpreter;
  private final InputMemory inputMemory;
  private final StateMerger merger;
  private final LoopAbstraction abstraction;
  private final Definedness exactness;

  /**
   * @param module the instrumented program, linked with the library models
   * @param source its source model, for the types of functions without source, and switch labels
   */
  public Machine(Module module, SourceModel source, TermContext terms, MachineOptions options) {
    Addresses addresses = new Addresses(terms, 8 * module.pointerBytes());
    MemoryAccess access = new MemoryAccess(terms, addresses, module.pointerBytes());
    this.program = new ProgramImage(module, source, terms, access, options);
    this.execution = new Execution(program, addresses, access, options);
    this.inputMemory = new InputMemory(execution);
    this.interpreter = new Interpreter(execution, inputMemory);
    this.merger = new StateMerger(execution);
    this.abstraction = new LoopAbstraction(execution);
    this.exactness = new Definedness(terms, Term.VariableKind.APPROXIMATE, true);
  }

  /**
   * A state at the unit's entry whose inputs are symbolic. Its path condition holds what the layout
   * and the user ask for.
   *
   * @param model the inputs of the first path; where it contradicts the entry's constraints the
   *     state is good for reading its path condition only
   */
  public State start(InputLayout layout, ShapeOptions options, Assignment model) {
    State state = entry(layout, Optional.empty());
    state.adopt(model); // it decides the long call sequences of C++
    InputState inputs = state.inputState();
    inputs.play(options.played());
    for (InputObject object : layout.objects()) {
      inputMemory.makeSymbolic(state, object, inputs.objects().get(object.id()), options);
    }
    ProgramArguments.constrain(program.terms(), state, layout);
    inputMemory.makeEqual(state, options);
    execution.sharing.start(state);
    enter(state, layout.function());
    state.adopt(model);
    return state;
  }

  /**
   * The entry again, for a path with other inputs. It takes a fraction of the time that {@link
   * #start} takes for a layout of many objects.
   *
   * @param entry a state that {@link #start} made and that has not run
   */
  public State restart(State entry, Assignment model) {
    State state = entry.copy();
    state.adopt(model);
    return state;
  }

  private State entry(InputLayout layout, Optional<InputVector> concrete) {
    State state = new State(program, new InputState(layout, concrete), program.initialMemory());
    inputMemory.allocate(state);
    return state;
  }

  private void enter(State state, String function) {
    if (!(program.callee(function) instanceof Callee.Defined defined)) {
      throw new IllegalArgumentException("function '" + function + "' has no body");
    }
    state.append(TraceWord.ENTER << 29);
    new UnitEntry(execution).enter(state, defined.code());
    execution.enter(state);
    new ErrorNumber(execution).atEntry();
  }

  /**
   * Runs until a decision, the path's end, or the given number of instructions. A state whose path
   * has ended gives the same end again.
   */
  public StepResult run(State state, long maxInstructions) {
    return interpreter.run(state, maxInstructions);
  }

  /**
   * From now on states stand for many paths at once: {@link #runToJoin} follows no model, decisions
   * and switches go to the listener instead of into traces, and {@link #merge} makes one state of
   * two. Models of such states mean nothing; all sides of a fork must be followed.
   */
  public void followManyPaths(MarkListener listener) {
    execution.marks.sendTo(listener);
  }

  /**
   * Runs until a decision, the path's end, or a place where states may meet: the start of a block
   * with several ways in, or the return to a caller.
   */
  public StepResult runToJoin(State state) {
    return interpreter.runToJoin(state, Long.MAX_VALUE / 2);
  }

  /**
   * Runs until a decision, the path's end, the start of a block or function, or the return to a
   * caller.
   */
  public StepResult runToBlock(State state) {
    return interpreter.runToBlock(state, Long.MAX_VALUE / 2);
  }

  /**
   * From now on, Java's results of {@code sin} and the like count as exact. Only for runs whose
   * numbers are read natively.
   */
  public void takeLikelyResults() {
    execution.takesLikelyResults = true;
  }

  /** Lists the writes to volatile variables like those to device registers. */
  public void listVariableWrites() {
    execution.listsVariableWrites = true;
  }

  /** The type of a function, or of the stub of a function pointer. */
  public Optional<CType.Function> stubType(String name) {
    return new StubObjects(program).typeOf(name);
  }

  public Module module() {
    return program.module();
  }

  /** A reader of what this machine's states hold. */
  public StateReader reader() {
    return new StateReader(execution);
  }

  /**
   * One state for two that stand at the same place; empty if what they hold has no common form.
   * Where they differ, values become choices between the two.
   */
  public Optional<State> merge(State one, State other) {
    return merger.merge(one, other);
  }

  /**
   * At a loop's header: makes a state stand for any number of iterations from here on.
   *
   * @return false if that is not possible; then it is as it was
   */
  public boolean forgetLoop(State state, LoopEffects effects) {
    return abstraction.forget(state, effects);
  }

  /** Names of the objects in which {@link #forgetLoop} makes all bytes anything. */
  public List<String> forgottenObjects(State state, LoopEffects effects) {
    return abstraction.forgottenObjects(state, effects);
  }

  /** An integer in a state's innermost frame: a register of it, or a constant. */
  public Term integer(State state, Value value) {
    return abstraction.integer(state, value);
  }

  /** Takes something for granted about a state's paths, as if the program had asked it. */
  public void suppose(State state, Term fact) {
    state.extend(fact, Optional.empty());
  }

  /**
   * Takes a guess about the inputs for granted, to be called at the unit's entry: what is refuted
   * only by it is not refuted.
   */
  public void suppose(State state, Term fact, Assumption guess) {
    state.assume(fact, guess);
  }

  /**
   * At an instruction that leaves what was guessed of the inputs (an access behind an object's
   * size, or through a pointer that is not followed): makes a state go on as if there were more of
   * them.
   *
   * @return false if that is not possible; then it is as it was
   */
  public boolean goBeyond(State state) {
    return abstraction.goBeyond(state);
  }

  /** A Boolean term: where it is true, a condition's value depends on no approximate value. */
  public Term exact(Term condition) {
    return exactness.of(condition);
  }

  /**
   * Where runs since this machine was made could have gone on otherwise if input objects that the
   * layout takes for apart shared memory. Up to the first such place on its path a run is what it
   * is, shared or not.
   */
  public Set<SharingPlace> sharingMatters() {
    return Collections.unmodifiableSet(execution.sharing.places());
  }

  /** States at the same place whose keys differ can't be merged. */
  public static Object joinKey(State state) {
    return StateMerger.key(state);
  }

  /** How many constraints two states' paths share. */
  public static int sharedConstraints(State one, State other) {
    return PathCondition.commonBeginning(one.path(), other.path()).size();
  }

  /**
   * Goes on for a little as {@link #run} does, and ends the path as cut for {@link
   * PathEnd.Limit#REPEATED_STATE} if it comes back to the state that it is in now. To be asked now
   * and then of paths that are long.
   */
  public StepResult lookForRepetition(State state) {
    State before = state.copy();
    for (int i = 0; i < LONGEST_ROUND; i++) {
      StepResult result = interpreter.run(state, 1);
      if (!(result instanceof StepResult.Paused)) {
        return result;
      }
      if (state.repeats(before)) {
        Stop stop = Stops.of(state);
        if (stop.stubCall() > 0
            && !state.inputState().callCounts().equals(before.inputState().callCounts())) {
          return result; // a later stub call ends it
        }
        if (stop.timer() && Stops.isIdle(state, i + 1, interpreter)) {
          return new StepResult.Ended(Stops.end(program, state));
        }
        return new StepResult.Ended(
            new PathEnd.Cut(
                PathEnd.Limit.REPEATED_STATE, new OpenReason.EndlessRun().text(), state.where()));
      }
    }
    return new StepResult.Paused();
  }

  /**
   * Runs the program on given inputs. A run that is longer than allowed ends as cut; one in which
   * an address decides a branch or an access ends there as approximate.
   */
  public ConcreteRun runConcretely(InputVector inputs, long maxInstructions) {
    Ended run = end(inputs, maxInstructions, Optional.empty());
    return concreteRun(run.state(), run.end(), run.vouchedWords());
  }

  /** How a run on given inputs goes, without what it leaves behind. */
  public Course course(InputVector inputs, long maxInstructions) {
    Ended run = end(inputs, maxInstructions, Optional.empty());
    return new Course(
        run.end(),
        run.state().trace(),
        run.vouchedWords(),
        completed(run.state()).isEmpty(),
        run.state().inputState().unplanned().unfaithful().isEmpty(),
        run.state().instructions(),
        run.state().inputState().callCounts());
  }

  /** The inputs with the reads that end their waiting loops, if they wait and then return. */
  public Optional<InputVector> released(InputVector inputs, Played played) {
    WaitingLoops loops = new WaitingLoops(execution, played);
    execution.effects.loops = loops;
    try {
      return end(inputs.with(Stop.NONE), FIRST_LOOK - 1, Optional.empty()).end()
              instanceof PathEnd.Returned
          ? loops.listed(inputs)
          : Optional.empty();
    } finally {
      execution.effects.loops = null;
    }
  }

  /** Where the functions are defined that are running at the end of a run, the entry first. */
  public List<SourceSpan> functionsAtEnd(InputVector inputs, long maxInstructions) {
    State state = end(inputs, maxInstructions, Optional.empty()).state();
    return IntStream.range(0, state.depth())
        .mapToObj(i -> state.frame(i).code.function().where())
        .toList();
  }

  /** The inputs with a plan for the first calls of each stub in their run, all of it zeros. */
  public InputVector withCalls(InputVector inputs, long maxInstructions) {
    State state = end(inputs, maxInstructions, Optional.empty()).state();
    return state.inputState().unplanned().withCalls(inputs);
  }

  /**
   * The same, including the calls after the place at which the machine stops.
   *
   * @param made how often the native run has called each stub
   */
  public InputVector withCalls(
      InputVector inputs, Map<String, Integer> made, long maxInstructions) {
    return unplanned(inputs, made, maxInstructions).withCalls(inputs);
  }

  /** The inputs with zeros planned for all outputs that stubs of the native run may write. */
  public InputVector withOutputs(
      InputVector inputs, Map<String, Integer> made, long maxInstructions) {
    return unplanned(inputs, made, maxInstructions).complete(inputs).orElse(inputs);
  }

  private UnplannedCalls unplanned(
      InputVector inputs, Map<String, Integer> made, long maxInstructions) {
    InputState state = end(inputs, maxInstructions, Optional.empty()).state().inputState();
    if (program.source().language().has(Language.Trait.CLASS_LIBRARY)) {
      StubObjects objects = new StubObjects(program);
      new TreeMap<>(made)
          .forEach(
              (stub, calls) -> state.unplanned().addUnseen(stub, calls, inputs, state, objects));
    }
    return state.unplanned();
  }

  /** The first calls of functions without source in a run on given inputs, in their order. */
  public List<ObservedCall> calls(InputVector inputs, long maxInstructions) {
    CallObserver observer = new CallObserver(execution, inputs, false);
    end(inputs, maxInstructions, Optional.of(observer));
    return observer.calls();
  }

  /** What a test with these inputs can assert beyond the values of a native run. */
  public Observation observe(InputVector inputs, long maxInstructions) {
    Watched run = watch(inputs, maxInstructions, true);
    return new Observation(run.calls(), run.end().get());
  }

  /** A run with all that tests can assert. The costly parts are read on request. */
  record Watched(
      Supplier<ConcreteRun> run,
      List<ObservedCall> calls,
      Optional<String> printed,
      Supplier<Optional<Observation.End>> end) {}

  Watched watch(InputVector inputs, long maxInstructions, boolean forSuite) {
    CallObserver observer = new CallObserver(execution, inputs, forSuite);
    Ended run = end(inputs, maxInstructions, Optional.of(observer));
    return new Watched(
        () -> concreteRun(run.state(), run.end(), run.vouchedWords()),
        observer.calls(),
        observer.printed(),
        () ->
            run.end() instanceof PathEnd.Returned
                ? Optional.of(
                    new Snapshots(execution, run.state())
                        .end(
                            observer.printed(),
                            () ->
                                forSuite
                                    ? new HandleCalls(
                                            execution, interpreter, run.state(), observer.start())
                                        .all()
                                    : Observation.Handles.NONE))
                : Optional.empty());
  }

  /**
   * A run's end and its trace.
   *
   * @param vouchedWords how many words of the trace rest on no value that is only approximate; at
   *     least the trace's length if none does
   */
  public record Course(
      PathEnd end,
      Trace trace,
      int vouchedWords,
      boolean stubsWriteOutputs,
      boolean faithful,
      long instructions,
      Map<String, Integer> stubCalls) {}

  private record Ended(State state, PathEnd end, int vouchedWords) {}

  Execution execution() {
    return execution;
  }

  /** A state at the entry of a function that has no input objects. */
  State start(InputVector none) {
    State state = entry(none.layout(), Optional.of(none));
    enter(state, none.layout().function());
    return state;
  }

  private Ended end(InputVector inputs, long maxInstructions, Optional<CallObserver> observed) {
    Deadline.check();
    State state = entry(inputs.layout(), Optional.of(inputs));
    InputState inputState = state.inputState();
    observed.ifPresent(inputState::observe);
    for (int id = 0; id < inputs.objectCount(); id++) {
      inputMemory.makeConcrete(
          state, inputs.object(id), inputState.objects().get(id), inputs.values().get(id));
    }
    enter(state, inputs.layout().function());
    int vouched = Integer.MAX_VALUE;
    int knownTerms = program.terms().size();
    long look = inputs.stop().timer() ? FIRST_LOOK / 64 : FIRST_LOOK;
    StepResult result = interpreter.run(state, Math.min(look, maxInstructions));
    while (!(result instanceof StepResult.Ended)) {
      if (result instanceof StepResult.Forked forked) {
        // Without inputs to decide about, forks only come from values that are no inputs.
        vouched = Math.min(vouched, wordsBeforeApproximation(forked));
      } else if (state.instructions() >= maxInstructions) {
        break;
      } else if (state.suggested() > 0 && program.terms().size() - knownTerms > MAX_INEXACT_TERMS) {
        return new Ended(
            state,
            new PathEnd.Cut(PathEnd.Limit.INSTRUCTIONS, InexactFunctions.TOO_LONG, state.where()),
            vouched);
      }
      if (state.instructions() >= look) {
        look = 4 * state.instructions();
        result = lookForRepetition(state);
      } else {
        long next = Math.min(look, maxInstructions) - state.instructions();
        result = interpreter.run(state, Math.clamp(next, 1, MAX_INEXACT_TERMS));
      }
    }
    PathEnd end =
        switch (result) {
          case StepResult.Ended ended -> ended.end();
          case StepResult.Paused _, StepResult.Forked _ ->
              new PathEnd.Cut(
                  PathEnd.Limit.INSTRUCTIONS,
                  "more than " + maxInstructions + " instructions",
                  state.where());
        };
    return new Ended(state, end, vouched);
  }

  /** Words of the trace before a decision on an approximate value; all if it is none. */
  private static int wordsBeforeApproximation(StepResult.Forked forked) {
    return forked.alternatives().stream()
        .filter(each -> each.assumption().filter(Assumption::isApproximation).isPresent())
        .mapToInt(Alternative::traceLength)
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * What a run along a state's path shows, by the path's terms: every symbolic value is evaluated
   * under the state's model.
   *
   * @param end how the path has ended
   */
  public ConcreteRun observed(State state, PathEnd end) {
    return concreteRun(state, end, Integer.MAX_VALUE);
  }

  private static Optional<InputVector> completed(State state) {
    return state.inputState().concrete().flatMap(state.inputState().unplanned()::complete);
  }

  private ConcreteRun concreteRun(State state, PathEnd end, int vouched) {
    Snapshots snapshots = new Snapshots(execution, state);
    List<Snapshot> after = new ArrayList<>();
    List<MemoryObject> objects = state.inputState().objects();
    for (int id = 0; id < objects.size(); id++) {
      InputObject input = state.inputState().input(id);
      after.add(
          TypedSnapshot.of(
              snapshots.of(objects.get(id)),
              input.contents().element(),
              input.contents().count(),
              program.pointerBits() / 8));
    }
    TreeMap<String, Snapshot> variables = new TreeMap<>();
    for (Map.Entry<String, MemoryObject> global : program.globals().entrySet()) {
      if (!global.getValue().constant()
          && program.unreadable(state.memory(), global.getValue()).isEmpty()) {
        Snapshot raw = snapshots.of(global.getValue());
        variables.put(global.getKey(), typed(raw, program.variableType(global.getKey())));
      }
    }
    Trace trace = state.trace();
    return new ConcreteRun(
        end,
        trace,
        end instanceof PathEnd.Returned ? returned(state, snapshots) : Optional.empty(),
        List.copyOf(after),
        variables,
        new TreeMap<>(state.inputState().callCounts()),
        Math.min(vouched, trace.size()),
        state.instructions(),
        completed(state),
        state.inputState().unplanned().unfaithful());
  }

  /**
   * What a path that has returned gives, as a number.
   *
   * @param widthBits of the function's result
   */
  public Term returned(State state, int widthBits) {
    ValueSlot value = state.returned();
    return execution.addresses.number(state.memory(), value.bits, value.reference, widthBits);
  }

  private Optional<Snapshot> returned(State state, Snapshots snapshots) {
    Frame frame = state.frame(0);
    Type type = frame.code.function().result();
    Optional<MemoryObject> hidden = state.hiddenResult();
    Optional<CType> result =
        program.function(frame.code.function().name()).map(f -> f.type().result());
    if (hidden.isPresent()) {
      return Optional.of(typed(snapshots.of(hidden.get()), result));
    }
    return type instanceof Type.Void
        ? Optional.empty()
        : Optional.of(typed(snapshots.value(type, state.returned()), result));
  }

  private Snapshot typed(Snapshot raw, Optional<CType> type) {
    return type.filter(t -> t.sizeBytes() <= raw.value().sizeBytes())
        .map(t -> TypedSnapshot.of(raw, t, 1, program.pointerBits() / 8))
        .orElse(raw);
  }
}
