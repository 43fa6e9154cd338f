package org.farkas.app.project.summaries;

import static org.farkas.source.stubs.StubSummary.ABSENT;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.exec.stubs.ErrorPaths;
import org.farkas.ir.Instruction;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.NeverNull;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.ReturnsRange;
import org.farkas.source.stubs.StubSummary.SetsErrno;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.Success;
import org.jspecify.annotations.NullMarked;

/** Finds the values that a function may return, and whether it sets {@code errno}. */
@NullMarked
record ResultFacts(FunctionFlow flow, CallSummaries calls) {
  private static final int MAX_VALUES = 32;

  Stream<Fact> all() {
    Optional<Fact> result =
        switch (flow.function.result()) {
          case Type.Pointer _ -> neverNull() ? Optional.of(new NeverNull()) : Optional.empty();
          case Type.Int _ -> oneOf().or(this::range);
          default -> Optional.empty();
        };
    return Stream.concat(
        result.stream(), setsErrno() ? Stream.of(new SetsErrno()) : Stream.empty());
  }

  /** What success is, if the function gives up when an allocation or another callee fails. */
  Optional<Succeeds> convention() {
    if (!(flow.function.result() instanceof Type.Int)) {
      return Optional.empty();
    }
    Set<Long> failures = new TreeSet<>();
    for (ErrorPaths.Site site : ErrorPaths.sitesIn(flow.function)) {
      failureOf(calls.of(site.call(), flow)).flatMap(site::returnedAfter).ifPresent(failures::add);
    }
    return failures.equals(Set.of(0L))
        ? Optional.of(new Succeeds(Success.NOT_ZERO))
        : Optional.of(new Succeeds(Success.ZERO))
            .filter(_ -> !failures.isEmpty() && failures.stream().allMatch(it -> it > 0));
  }

  private static Optional<Long> failureOf(StubSummary callee) {
    return callee.first(Allocates.class).isPresent() || callee.has(new Succeeds(Success.NOT_ZERO))
        ? Optional.of(0L)
        : Optional.of(1L).filter(_ -> callee.has(new Succeeds(Success.ZERO)));
  }

  private boolean neverNull() {
    return flow.exits().stream()
        .allMatch(
            exit ->
                !flow.signs(exit).contains(FunctionFlow.Sign.ZERO)
                    || flow.bases(exit.value().orElseThrow()).stream().allMatch(this::isObject));
  }

  private boolean isObject(Value pointer) {
    return pointer instanceof Value.GlobalAddress
        || pointer instanceof Value.FunctionAddress
        || calls.ofResult(pointer, flow).first(NeverNull.class).isPresent();
  }

  private Stream<Value> returned() {
    return flow.exits().stream().flatMap(exit -> exit.value().stream());
  }

  private Optional<Fact> oneOf() {
    Set<Long> values = new TreeSet<>();
    return returned().allMatch(each -> addValues(each, values)) && values.size() <= MAX_VALUES
        ? Optional.of(new ReturnsOneOf(List.copyOf(values)))
        : Optional.empty();
  }

  /** Returns false if the values are unknown. */
  private boolean addValues(Value value, Set<Long> values) {
    for (Value each : flow.sources(value, ResultFacts::signExtended)) {
      OptionalLong number = FunctionFlow.constant(each);
      Optional<ReturnsOneOf> called = calls.ofResult(each, flow).first(ReturnsOneOf.class);
      if (number.isPresent()) {
        values.add(number.getAsLong());
      } else if (called.isPresent()) {
        values.addAll(called.get().values());
      } else if (each.type().equals(new Type.Int(1)) || isExtended(each, 1)) {
        values.addAll(List.of(0L, 1L));
      } else {
        return false;
      }
    }
    return true;
  }

  private static Stream<Value> signExtended(Instruction instruction) {
    return instruction instanceof Instruction.Convert convert
            && convert.conversion() == Instruction.Conversion.SIGN_EXTEND
        ? Stream.of(convert.operand())
        : Stream.empty();
  }

  /** Whether a value is zero-extended from at most so many bits. */
  private boolean isExtended(Value value, int bits) {
    return flow.definition(value).orElse(null) instanceof Instruction.Convert convert
        && convert.conversion() == Instruction.Conversion.ZERO_EXTEND
        && convert.operand().type() instanceof Type.Int narrow
        && narrow.bits() <= bits;
  }

  private Optional<Fact> range() {
    long least = Long.MAX_VALUE;
    for (Value each : returned().flatMap(value -> flow.choices(value).stream()).toList()) {
      OptionalLong bound = least(each);
      if (bound.isEmpty()) {
        // A length is often a sum of lengths.
        if (!flow.sources(each, ResultFacts::summands).stream()
            .allMatch(term -> least(term).orElse(-1) >= 0)) {
          return Optional.empty();
        }
      }
      least = Math.min(least, bound.orElse(0));
    }
    return least == Long.MAX_VALUE
        ? Optional.empty()
        : Optional.of(new ReturnsRange(least, ABSENT));
  }

  private static Stream<Value> summands(Instruction instruction) {
    return instruction instanceof Instruction.Binary sum
            && sum.operator() == Instruction.BinaryOperator.ADD
        ? Stream.of(sum.left(), sum.right())
        : signExtended(instruction);
  }

  private OptionalLong least(Value value) {
    if (isExtended(value, Long.SIZE)) {
      return OptionalLong.of(0);
    }
    StubSummary called = calls.ofResult(value, flow);
    return Stream.of(
            FunctionFlow.constant(value).stream().boxed(),
            called.all(ReturnsOneOf.class).flatMap(each -> each.values().stream()),
            called.all(ReturnsRange.class).map(ReturnsRange::least))
        .flatMapToLong(numbers -> numbers.mapToLong(Long::longValue))
        .min();
  }

  private boolean setsErrno() {
    return flow.all(Instruction.Store.class)
            .filter(store -> !FunctionFlow.isZero(store.value()))
            .anyMatch(
                store ->
                    flow.definition(store.address()).orElse(null) instanceof Instruction.Call call
                        && call.callee().equals(new Value.FunctionAddress("__errno_location")))
        || flow.all(Instruction.Call.class)
            .anyMatch(call -> calls.of(call, flow).first(SetsErrno.class).isPresent());
  }
}
