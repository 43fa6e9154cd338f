package org.farkas.app.project.summaries;

import static org.farkas.source.stubs.StubSummary.ABSENT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.ir.Instruction;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** Recognises the wrappers of allocation functions, and arenas. */
@NullMarked
record AllocationFacts(FunctionFlow flow, CallSummaries calls) {
  Stream<Fact> all() {
    return Stream.<Fact>concat(allocates().stream(), releases().stream());
  }

  private Optional<Allocates> allocates() {
    if (!(flow.function.result() instanceof Type.Pointer)) {
      return Optional.empty();
    }
    List<Value> blocks =
        flow.results().stream().flatMap(each -> flow.bases(each).stream()).distinct().toList();
    List<Allocates> found = blocks.stream().flatMap(each -> wrapped(each).stream()).toList();
    if (!found.isEmpty() && found.size() == blocks.size()) {
      Allocates first = found.getFirst();
      return found.stream().allMatch(it -> it.size() == first.size() && it.count() == first.count())
              && !isFilled(blocks)
          ? Optional.of(
              new Allocates(
                  first.size(),
                  first.count(),
                  found.stream().mapToInt(Allocates::old).max().orElse(ABSENT),
                  found.stream().allMatch(Allocates::zeroed) || isCleared(blocks)))
          : Optional.empty();
    }
    return blocks.isEmpty() || isFilled(blocks)
        ? Optional.empty()
        : advanced().map(size -> new Allocates(size, ABSENT, ABSENT, isCleared(blocks)));
  }

  /** What the function allocates if a block comes from an allocator that it calls. */
  private Optional<Allocates> wrapped(Value block) {
    if (!(flow.definition(block).orElse(null) instanceof Instruction.Call call)) {
      return Optional.empty();
    }
    List<Value> arguments = call.arguments();
    Optional<Allocates> inner =
        calls
            .of(call, flow)
            .first(Allocates.class)
            .filter(it -> Math.max(it.size(), Math.max(it.count(), it.old())) < arguments.size());
    if (inner.isEmpty()) {
      return Optional.empty();
    }
    List<Integer> factors =
        Stream.of(inner.get().count(), inner.get().size())
            .filter(each -> each != ABSENT)
            .flatMap(each -> factors(arguments.get(each)))
            .toList();
    int old =
        inner.get().old() == ABSENT ? ABSENT : baseParameter(arguments.get(inner.get().old()));
    return factors.isEmpty() || factors.size() > 2 || factors.contains(ABSENT)
        ? Optional.empty()
        : Optional.of(
            new Allocates(
                factors.getLast(),
                factors.size() == 2 ? factors.getFirst() : ABSENT,
                old,
                inner.get().zeroed()));
  }

  /** The parameters whose product a size is, rounded up; {@code ABSENT} for any other factor. */
  private Stream<Integer> factors(Value size) {
    List<Value> sources = flow.sources(size, AllocationFacts::rounded);
    List<Value> variable =
        sources.stream().filter(each -> FunctionFlow.constant(each).isEmpty()).toList();
    if (variable.size() != 1) {
      return FunctionFlow.constant(size).equals(OptionalLong.of(1))
          ? Stream.empty()
          : Stream.of(ABSENT);
    }
    return flow.definition(variable.getFirst()).orElse(null) instanceof Instruction.Binary product
            && product.operator() == Instruction.BinaryOperator.MUL
        ? Stream.of(product.left(), product.right()).map(it -> flow.parameter(flow.unconverted(it)))
        : Stream.of(flow.parameter(variable.getFirst()));
  }

  /** The operands of an instruction that adds a header to a size, or aligns it. */
  private static Stream<Value> rounded(Instruction instruction) {
    return switch (instruction) {
      case Instruction.Convert convert -> Stream.of(convert.operand());
      case Instruction.Binary binary ->
          switch (binary.operator()) {
            case ADD, SUB, AND, OR -> Stream.of(binary.left(), binary.right());
            default -> Stream.empty();
          };
      default -> Stream.empty();
    };
  }

  /**
   * The parameter by which an arena advances: the function adds it to a stored mark, and computes
   * its result from that mark.
   */
  private Optional<Integer> advanced() {
    Set<Long> used =
        flow.results().stream()
            .flatMap(this::terms)
            .flatMap(this::loadedOffset)
            .collect(Collectors.toSet());
    return flow.all(Instruction.Store.class)
        .filter(store -> used.contains(flow.place(store.address()).offset()))
        .filter(
            store ->
                terms(store.value())
                    .flatMap(this::loadedOffset)
                    .anyMatch(offset -> offset == flow.place(store.address()).offset()))
        .flatMap(store -> terms(store.value()))
        .filter(term -> term.type() instanceof Type.Int)
        .map(flow::parameter)
        .filter(each -> each != ABSENT)
        .findFirst();
  }

  /** What a size or an address in bytes is the sum of. */
  private Stream<Value> terms(Value sum) {
    return flow
        .sources(
            sum,
            each ->
                each instanceof Instruction.PointerAdd add
                    ? Stream.concat(
                        Stream.of(add.base()),
                        add.indices().stream()
                            .filter(index -> index.scaleBytes() == 1)
                            .map(Instruction.ScaledIndex::index))
                    : rounded(each))
        .stream();
  }

  private Stream<Long> loadedOffset(Value value) {
    return flow.definition(value).orElse(null) instanceof Instruction.Load load
        ? Stream.of(flow.place(load.address()).offset())
        : Stream.empty();
  }

  /** Whether the function gives its block contents, as a constructor or {@code strndup} does. */
  private boolean isFilled(List<Value> blocks) {
    List<Value> results = flow.results();
    return flow.all(Instruction.Store.class)
            .anyMatch(store -> !Collections.disjoint(start(store.address()), results))
        || flow.all(Instruction.Call.class).anyMatch(call -> writes(call, blocks) && !clears(call));
  }

  private List<Value> start(Value address) {
    List<Value> all = new ArrayList<>(flow.bases(address));
    all.add(flow.place(address).base());
    return all;
  }

  private boolean isCleared(List<Value> blocks) {
    return flow.all(Instruction.Call.class).anyMatch(call -> writes(call, blocks) && clears(call));
  }

  private boolean writes(Instruction.Call call, List<Value> blocks) {
    return calls
        .of(call, flow)
        .all(WritesOutput.class)
        .filter(each -> each.parameter() < call.arguments().size())
        .anyMatch(
            each ->
                !Collections.disjoint(flow.bases(call.arguments().get(each.parameter())), blocks));
  }

  private boolean clears(Instruction.Call call) {
    return calls.target(call, flow).equals(Optional.of("memset"))
        && FunctionFlow.isZero(call.arguments().get(1));
  }

  /** A function that frees several things is a destructor, whose stub frees nothing. */
  private Optional<Releases> releases() {
    List<Integer> freed =
        flow.all(Instruction.Call.class)
            .flatMap(
                call ->
                    calls
                        .of(call, flow)
                        .all(Releases.class)
                        .filter(each -> each.parameter() < call.arguments().size())
                        .map(each -> baseParameter(call.arguments().get(each.parameter()))))
            .distinct()
            .toList();
    return freed.size() == 1 && freed.getFirst() != ABSENT
        ? Optional.of(new Releases(freed.getFirst()))
        : Optional.empty();
  }

  private int baseParameter(Value pointer) {
    return flow.bases(pointer).stream().mapToInt(flow::parameter).max().orElse(ABSENT);
  }
}
