package org.farkas.app.project.summaries;

import static org.farkas.source.stubs.StubSummary.ABSENT;
import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.callees.CalleeGraph;
import org.farkas.base.Reachable;
import org.farkas.cfg.FunctionGraph;
import org.farkas.cfg.Loops;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Operands;
import org.farkas.ir.Terminator;
import org.farkas.ir.Value;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** The summaries of a project's functions in terms of the IR, each derived once. */
@NullMarked
final class CallSummaries {
  /** A longer function that never returns is a main loop, not an error handler. */
  private static final int MAX_HANDLER_BLOCKS = 6;

  private static final Map<String, StubSummary> LIBRARY = library();

  private final CalleeGraph graph;
  private final Module module;
  private final StubSummaries configured;
  private final Map<String, StubSummary> derived = new HashMap<>();
  private final Map<String, Set<String>> symbols = new HashMap<>();

  /**
   * Derives nothing yet.
   *
   * @param module the tested program, whose variables may hold function pointers too
   * @param configured what the user says of some functions
   */
  CallSummaries(CalleeGraph graph, Module module, StubSummaries configured) {
    this.graph = graph;
    this.module = module;
    this.configured = configured;
  }

  private static Map<String, StubSummary> library() {
    Map<String, StubSummary> all = new HashMap<>();
    all.put("malloc", StubSummary.of(new Allocates(0, ABSENT, ABSENT, false)));
    all.put("calloc", StubSummary.of(new Allocates(1, 0, ABSENT, true)));
    all.put("realloc", StubSummary.of(new Allocates(1, ABSENT, 0, false)));
    all.put("reallocarray", StubSummary.of(new Allocates(2, 1, 0, false)));
    all.put("aligned_alloc", StubSummary.of(new Allocates(1, ABSENT, ABSENT, false)));
    all.put("free", StubSummary.of(new Releases(0)));
    for (String name : List.of("memchr", "strchr", "strrchr", "strstr", "strpbrk")) {
      all.put(name, StubSummary.of(new PointsInto(RESULT, 0), new OnlyReads(0), new OnlyReads(1)));
    }
    for (String name : List.of("strlen", "strnlen", "memcmp", "strcmp", "strncmp", "strdup")) {
      all.put(name, StubSummary.of(new OnlyReads(0), new OnlyReads(1)));
    }
    for (String name : List.of("memcpy", "memmove", "memset", "strcpy", "strncpy")) {
      all.put(
          name,
          StubSummary.of(new WritesOutput(0), new Succeeds(Success.ALWAYS), new OnlyReads(1)));
    }
    for (String name : List.of("trap", "debugtrap")) {
      all.put(name, StubSummary.of(new FailsAssertion()));
    }
    return all;
  }

  /** The name of the function that a call runs, if it is direct or its pointer has a default. */
  Optional<String> target(Instruction.Call call, FunctionFlow flow) {
    if (call.callee() instanceof Value.FunctionAddress function) {
      return Optional.of(function.name().replaceFirst("^llvm\\.(\\w+).*", "$1"));
    }
    return initialValue(call.callee(), flow)
        .filter(Value.FunctionAddress.class::isInstance)
        .map(each -> ((Value.FunctionAddress) each).name());
  }

  /** What a load gives while the variables that it reads have their initial values. */
  private Optional<Value> initialValue(Value value, FunctionFlow flow) {
    if (!(flow.definition(value).orElse(null) instanceof Instruction.Load load)) {
      return Optional.of(value);
    }
    FunctionFlow.Place place = flow.place(load.address());
    return initialValue(place.base(), flow)
        .flatMap(
            base ->
                base instanceof Value.GlobalAddress global
                    ? pointers(global.name())
                        .filter(each -> each.offsetBytes() == global.offsetBytes() + place.offset())
                        .map(Global.Relocation::target)
                        .findFirst()
                    : Optional.empty());
  }

  /** The pointers in the initialiser of a variable. */
  Stream<Global.Relocation> pointers(String variable) {
    return graph
        .global(variable)
        .or(() -> Optional.ofNullable(module.globals().get(variable)))
        .flatMap(Global::initialiser)
        .stream()
        .flatMap(each -> each.relocations().stream());
  }

  StubSummary of(Instruction.Call call, FunctionFlow flow) {
    return target(call, flow).map(this::of).orElse(StubSummary.NONE);
  }

  /** The summary of the call whose result a value is. */
  StubSummary ofResult(Value value, FunctionFlow flow) {
    return flow.definition(value).orElse(null) instanceof Instruction.Call call
        ? of(call, flow)
        : StubSummary.NONE;
  }

  StubSummary of(String name) {
    StubSummary known = derived.get(name);
    if (known == null) {
      derived.put(name, StubSummary.NONE); // for recursive calls
      known = flow(name).map(this::derive).orElseGet(() -> withoutCode(name));
      derived.put(name, known);
    }
    return known;
  }

  /**
   * Those of some variables that a function or its known callees use for more than a plain read.
   */
  StubSummary variablesSet(String name, Set<String> shared) {
    List<String> set =
        Reachable.fromAll(List.of(name), it -> symbolsOf(it).stream()).stream()
            .filter(shared::contains)
            .sorted()
            .toList();
    return graph.function(name).filter(it -> !it.declaration()).isEmpty()
        ? StubSummary.NONE
        : StubSummary.of(new StubSummary.SetsOnly(set));
  }

  private Set<String> symbolsOf(String function) {
    return symbols.computeIfAbsent(
        function,
        _ ->
            graph.function(function).stream()
                .flatMap(Function::instructions)
                .filter(it -> !(it instanceof Instruction.Load))
                .flatMap(it -> Operands.of(it).stream())
                .flatMap(Operands::symbolsIn)
                .collect(Collectors.toSet()));
  }

  private StubSummary withoutCode(String name) {
    return graph.function(name).filter(Function::noReturn).isPresent()
        ? StubSummary.of(new FailsAssertion())
        : LIBRARY.getOrDefault(name, configured.of(name));
  }

  Optional<FunctionFlow> flow(String name) {
    return graph
        .function(name)
        .filter(each -> !each.declaration())
        .map(each -> new FunctionFlow(each, this::neverReturns));
  }

  private boolean neverReturns(Instruction.Call call) {
    return call.callee() instanceof Value.FunctionAddress function
        && of(function.name().replaceFirst("^llvm\\.", "")).first(FailsAssertion.class).isPresent();
  }

  private StubSummary derive(FunctionFlow flow) {
    List<Block> blocks = flow.function.blocks();
    if (blocks.stream().anyMatch(each -> each.terminator() instanceof Terminator.Unsupported)) {
      return StubSummary.NONE;
    }
    if (flow.exits().isEmpty()) {
      boolean handler =
          blocks.size() <= MAX_HANDLER_BLOCKS
              || Loops.of(FunctionGraph.of(flow.function), FunctionGraph.ENTRY).loops().isEmpty();
      return handler ? StubSummary.of(new FailsAssertion()) : StubSummary.NONE;
    }
    ResultFacts results = new ResultFacts(flow, this);
    return new StubSummary(
            Stream.of(
                    new AllocationFacts(flow, this).all(),
                    results.all(),
                    new OutputFacts(flow, this).all(),
                    new PointerFacts(flow, this).all())
                .flatMap(facts -> facts)
                .toList())
        .orElse(results.convention().map(StubSummary::of).orElse(StubSummary.NONE));
  }
}
