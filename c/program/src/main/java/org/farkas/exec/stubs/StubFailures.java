package org.farkas.exec.stubs;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.WeakIdentityCache;
import org.farkas.cfg.CallGraph;
import org.farkas.ir.Function;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Module;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which calls of the stubs of a C test report a failure. A stub's summary says what success
 * is, or else the error paths of its callers do. Without either, NULL and negative numbers are
 * failures. Only the choice of tests depends on this.
 */
@NullMarked
public final class StubFailures {
  /** The slices of a module share their functions. Calls through pointers have the empty name. */
  private static final WeakIdentityCache<Function, List<Map.Entry<String, Success>>> OF_CALLER =
      new WeakIdentityCache<>(StubFailures::conventionsIn);

  /** By the function that a test calls, so that a slice says the same as its whole module. */
  private static final WeakIdentityCache<Module, Map<String, Map<String, Success>>> OF_ENTRY =
      new WeakIdentityCache<>(_ -> new ConcurrentHashMap<>());

  private final Module module;
  private final SourceModel source;
  private final boolean applies;

  public StubFailures(Module module, SourceModel source) {
    this.module = module;
    this.source = source;
    this.applies = !source.language().has(Language.Trait.GENERATED_ENTRIES);
  }

  /** The models of the C library have no marks, and say nothing about the user's stubs. */
  private static List<Map.Entry<String, Success>> conventionsIn(Function caller) {
    if (caller.instructions().noneMatch(it -> MarkCall.of(it).isPresent())) {
      return List.of();
    }
    return ErrorPaths.sitesIn(caller).stream()
        .filter(site -> MarkCall.of(site.call()).isEmpty())
        .flatMap(
            site -> site.convention().map(it -> Map.entry(site.call().calleeName(), it)).stream())
        .toList();
  }

  /** Callers that disagree leave the strictest convention that they share. */
  private Map<String, Success> conventions(String entry) {
    return CallGraph.of(module).reachableFrom(List.of(entry)).stream()
        .flatMap(it -> Stream.ofNullable(module.functions().get(it)))
        .flatMap(it -> OF_CALLER.get(it).stream())
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                Map.Entry::getValue,
                (one, other) ->
                    one == other
                        ? one
                        : isSuccess(one, 0) || isSuccess(other, 0)
                            ? Success.NOT_NEGATIVE
                            : Success.POSITIVE));
  }

  public SourceModel source() {
    return source;
  }

  /** The planned calls that fail. */
  public List<StubCall> planned(InputVector inputs) {
    return inputs.stubCalls().stream().filter(it -> fails(it, inputs)).toList();
  }

  /**
   * The number of calls that fail only because the test has no plan for them.
   *
   * @param made how often the run calls each stub
   */
  public int unplanned(InputVector inputs, Map<String, Integer> made) {
    Map<String, Integer> left = new HashMap<>(made);
    inputs.stubCalls().forEach(it -> left.merge(it.function(), -1, Integer::sum));
    left.keySet().removeIf(it -> !failsByDefault(it, inputs));
    return left.values().stream().mapToInt(it -> Math.max(0, it)).sum();
  }

  /** The number of all calls and allocations that fail in a run. */
  public int count(InputVector inputs, Map<String, Integer> made) {
    return inputs.failingAllocations().size()
        + unplanned(inputs, made)
        + (int)
            planned(inputs).stream()
                .filter(it -> it.call() < made.getOrDefault(it.function(), 0))
                .count();
  }

  /** The inputs in which a planned call succeeds; the same if it has no such result. */
  public InputVector succeeding(StubCall call, InputVector inputs) {
    int id = call.result().orElseThrow();
    ObjectValue value = inputs.values().get(id);
    if (inputs.object(id).elementType() instanceof CType.Pointer) {
      PointerSlot slot = inputs.object(id).slots().getFirst();
      return slot.firstValid().map(it -> inputs.withValue(id, slot.set(value, it))).orElse(inputs);
    }
    Success success = conventionOf(call.function(), inputs);
    long result =
        Stream.concat(
                inputs
                    .layout()
                    .stubs()
                    .of(call.function())
                    .all(StubSummary.ReturnsOneOf.class)
                    .flatMap(it -> it.values().stream()),
                Stream.of(0L, 1L))
            .filter(it -> it >= 0 && isSuccess(success, it))
            .findFirst()
            .orElseThrow();
    InputVector changed =
        inputs.withValue(id, value.withBits(0, Byte.SIZE * value.sizeBytes(), result));
    Integer error = call.outputs().get(StubCall.ERRNO);
    return error == null
        ? changed
        : changed.withValue(error, ObjectValue.zero(StubCall.NUMBER.sizeBytes()));
  }

  public boolean fails(StubCall call, InputVector inputs) {
    if (!applies || call.result().isEmpty()) {
      return false;
    }
    CType type = inputs.object(call.result().get()).elementType();
    ObjectValue value = inputs.values().get(call.result().get());
    if (type instanceof CType.Pointer) {
      return value.targetAt(0) instanceof PointerTarget.Null
          && call.outputs().headMap(StubCall.ERRNO).isEmpty()
          && !inputs.object(call.result().get()).slots().isEmpty()
          && nullFails(call.function(), inputs);
    }
    if (!type.isInteger() || type.sizeBytes() > Long.BYTES) {
      return false;
    }
    int spare = Long.SIZE - Byte.SIZE * value.sizeBytes();
    long bits = value.bits(0, Long.SIZE - spare);
    boolean signed = !(type instanceof CType.Int number) || number.signed();
    return !isSuccess(
        conventionOf(call.function(), inputs),
        signed ? (bits << spare) >> spare : bits & Long.MAX_VALUE);
  }

  private boolean failsByDefault(String stub, InputVector inputs) {
    Optional<CType> result = source.function(stub).map(it -> it.type().result());
    return applies
        && !inputs.layout().stubs().of(stub).acts()
        && (result.filter(CType.Pointer.class::isInstance).isPresent()
            ? nullFails(stub, inputs)
            : result.map(CType::isInteger).orElse(StubNames.isPointerStub(stub))
                && !isSuccess(conventionOf(stub, inputs), 0));
  }

  /** NULL is the usual answer of a function that ends a loop or reports an error as a text. */
  private boolean nullFails(String stub, InputVector inputs) {
    return conventionOf(stub, inputs) != Success.ZERO;
  }

  private Success conventionOf(String stub, InputVector inputs) {
    return inputs
        .layout()
        .stubs()
        .of(stub)
        .first(StubSummary.Succeeds.class)
        .map(StubSummary.Succeeds::when)
        .orElseGet(
            () ->
                OF_ENTRY
                    .get(module)
                    .computeIfAbsent(inputs.layout().function(), this::conventions)
                    .getOrDefault(StubNames.nameForUser(stub), Success.NOT_NEGATIVE));
  }

  private static boolean isSuccess(Success success, long result) {
    return switch (success) {
      case ALWAYS -> true;
      case ZERO -> result == 0;
      case NOT_ZERO -> result != 0;
      case NOT_NEGATIVE -> result >= 0;
      case POSITIVE -> result > 0;
    };
  }
}
