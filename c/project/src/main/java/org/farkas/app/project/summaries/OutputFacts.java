package org.farkas.app.project.summaries;

import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.project.summaries.FunctionFlow.Sign;
import org.farkas.ir.Block;
import org.farkas.ir.Instruction;
import org.farkas.ir.Operands;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** Finds the parameters through which a function writes, and the results that show that it has. */
@NullMarked
record OutputFacts(FunctionFlow flow, CallSummaries calls) {
  /** In the order in which they are tried. */
  private static final List<Success> CONVENTIONS =
      List.of(
          Success.ALWAYS, Success.NOT_NEGATIVE, Success.NOT_ZERO, Success.POSITIVE, Success.ZERO);

  Stream<Fact> all() {
    List<Fact> facts = new ArrayList<>();
    Set<Sign> failing = EnumSet.noneOf(Sign.class);
    Set<Sign> possible = EnumSet.noneOf(Sign.class);
    for (Value.Register parameter : flow.function.parameters()) {
      if (!(parameter.type() instanceof Type.Pointer)) {
        continue;
      }
      Set<Integer> writers = writers(parameter);
      if (writers.isEmpty()) {
        if (onlyReads(parameter)) {
          facts.add(new OnlyReads(parameter.index()));
        }
        continue;
      }
      flow.exits().forEach(exit -> possible.addAll(flow.signs(exit)));
      Set<Sign> more = withoutWrite(parameter, writers);
      more.addAll(failing);
      if (convention(more, possible).isPresent()) {
        failing.addAll(more);
        facts.add(new WritesOutput(parameter.index()));
      }
    }
    if (!possible.isEmpty() && facts.stream().anyMatch(WritesOutput.class::isInstance)) {
      convention(failing, possible).map(Succeeds::new).ifPresent(facts::add);
    }
    return facts.stream();
  }

  private static Optional<Success> convention(Set<Sign> failing, Set<Sign> possible) {
    return CONVENTIONS.stream()
        .filter(each -> Collections.disjoint(signs(each), failing))
        .filter(each -> !Collections.disjoint(signs(each), possible))
        .findFirst();
  }

  private static Set<Sign> signs(Success success) {
    return switch (success) {
      case ALWAYS -> EnumSet.allOf(Sign.class);
      case ZERO -> EnumSet.of(Sign.ZERO);
      case NOT_ZERO -> EnumSet.of(Sign.NEGATIVE, Sign.POSITIVE);
      case NOT_NEGATIVE -> EnumSet.of(Sign.ZERO, Sign.POSITIVE);
      case POSITIVE -> EnumSet.of(Sign.POSITIVE);
    };
  }

  /** The blocks that store something other than NULL through a parameter, or have it done. */
  private Set<Integer> writers(Value parameter) {
    return flow.function.blocks().stream()
        .filter(block -> block.instructions().stream().anyMatch(each -> writes(each, parameter)))
        .map(Block::index)
        .collect(Collectors.toSet());
  }

  private boolean writes(Instruction instruction, Value parameter) {
    return switch (instruction) {
      case Instruction.Store store ->
          !(store.value() instanceof Value.Null)
              && flow.place(store.address()).equals(new FunctionFlow.Place(parameter, 0));
      case Instruction.Call call ->
          calls
              .of(call, flow)
              .facts()
              .contains(new WritesOutput(call.arguments().indexOf(parameter)));
      default -> false;
    };
  }

  /** The signs of the results with which the function may leave an output as it was. */
  private Set<Sign> withoutWrite(Value parameter, Set<Integer> writers) {
    Set<Sign> signs = EnumSet.noneOf(Sign.class);
    // A caller that passes NULL wants no output.
    flow.exitsWithout(
            edge ->
                writers.contains(edge.from())
                    || flow.signsOn(edge, parameter).equals(Set.of(Sign.ZERO)))
        .forEach(exit -> signs.addAll(flow.signs(exit)));
    for (FunctionFlow.Exit exit : flow.exits()) {
      // A callee that was to write it has failed, and its result is passed on.
      if (exit.value().flatMap(flow::definition).orElse(null) instanceof Instruction.Call call
          && writes(call, parameter)) {
        Set<Sign> passed = flow.signs(exit);
        calls.of(call, flow).all(Succeeds.class).forEach(it -> passed.removeAll(signs(it.when())));
        signs.addAll(passed);
      }
    }
    return signs;
  }

  private boolean onlyReads(Value parameter) {
    Predicate<Value> derived =
        value -> value.type() instanceof Type.Pointer && flow.bases(value).contains(parameter);
    return flow.results().stream().noneMatch(derived)
        && flow.all(Instruction.class).allMatch(each -> onlyReads(each, derived));
  }

  private boolean onlyReads(Instruction instruction, Predicate<Value> derived) {
    return switch (instruction) {
      case Instruction.Load _,
          Instruction.Compare _,
          Instruction.PointerAdd _,
          Instruction.Select _ ->
          true;
      case Instruction.Unsupported _ -> false;
      case Instruction.Call call ->
          IntStream.range(0, call.arguments().size())
              .filter(i -> derived.test(call.arguments().get(i)))
              .allMatch(
                  i -> {
                    List<Fact> facts = calls.of(call, flow).facts();
                    return facts.contains(new OnlyReads(i))
                        && !facts.contains(new PointsInto(RESULT, i));
                  });
      default -> Operands.of(instruction).stream().noneMatch(derived);
    };
  }
}
