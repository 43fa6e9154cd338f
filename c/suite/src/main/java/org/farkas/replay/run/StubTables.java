package org.farkas.replay.run;

import static org.farkas.source.stubs.StubSummary.ABSENT;
import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.base.DiagnosticException;
import org.farkas.exec.stubs.MemberPointer;
import org.farkas.replay.build.NativeProgram;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.Played;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a run's message that says what stubs do; see {@code shared.h} and {@code stubs.h}.
 */
@NullMarked
@SuppressWarnings("EnumOrdinal") // the runtime knows the constants by their numbers
record StubTables(NativeProgram program, InputVector inputs, RunAddresses addresses) {
  /** In the order of {@code enum farkas_output_kind}. */
  private enum Output {
    BYTES,
    ERRNO,
    RESULT_POINTER,
    OUTPUT_POINTER,
    MEMBER_POINTER,
    SET,
    FILL,
    CALLBACK
  }

  /** In the order of {@code enum farkas_action_kind}. */
  private enum Action {
    ALLOCATE,
    ALLOCATE_ZEROS,
    RELEASE,
    ABORT
  }

  void write(MessageWriter message) {
    List<long[]> calls = new ArrayList<>();
    List<long[]> outputs = new ArrayList<>();
    // Repeated steps plan thousands of calls with the same few names.
    Map<String, Optional<Long>> keys = new HashMap<>();
    for (StubCall call : inputs.stubCalls()) {
      Optional<Long> planned = keys.computeIfAbsent(call.function(), this::key);
      if (planned.isEmpty()) {
        continue;
      }
      long stub = planned.get();
      int first = outputs.size();
      // Derived pointers, whose keys are negative, overwrite what the other outputs hold.
      call.outputs()
          .reversed()
          .forEach(
              (key, id) -> output(call.function(), key, inputs.object(id)).ifPresent(outputs::add));
      Optional<InputObject> result = call.result().map(inputs::object);
      calls.add(
          new long[] {
            stub,
            call.call(),
            result.map(addresses::address).orElse(0L),
            result.map(InputObject::sizeBytes).orElse(0L),
            first,
            outputs.size() - first
          });
    }
    addEffects(calls, outputs);
    List<long[]> actions = new ArrayList<>();
    inputs
        .layout()
        .stubs()
        .byName()
        .forEach(
            (name, summary) -> {
              if (summary.acts() && program.stubs().contains(name)) {
                actions.add(action(program.stubs().indexOf(name), summary));
              }
            });
    for (List<long[]> table : List.of(calls, outputs, actions)) {
      message.number(table.size());
      table.forEach(row -> Arrays.stream(row).forEach(message::number));
    }
  }

  /** The number of a stub, or an address; empty for an effect of a stub. */
  private Optional<Long> key(String function) {
    Optional<Effect> effect = Effect.named(function);
    if (effect.isPresent()) {
      return effect.filter(it -> it.kind() == Effect.Kind.READ).flatMap(this::address);
    }
    if (Played.isWeak(function, program.source())) {
      return Optional.of(addresses.number(new PointerTarget.Function(function)));
    }
    int stub = program.stubs().indexOf(function);
    if (stub < 0) {
      throw DiagnosticException.internal(
          "stub-missing", "the native program has no stub for " + function);
    }
    return Optional.of((long) stub);
  }

  private Optional<Long> address(Effect effect) {
    return effect.object(inputs.layout()).map(it -> addresses.address(it) + effect.offset());
  }

  private void addEffects(List<long[]> calls, List<long[]> outputs) {
    Map<List<Integer>, List<long[]>> byCall = new LinkedHashMap<>();
    Map<String, Optional<Effect>> effects = new HashMap<>();
    for (StubCall call : inputs.stubCalls()) {
      effects
          .computeIfAbsent(call.function(), Effect::named)
          .filter(it -> program.stubs().contains(it.stub()))
          .ifPresent(
              it ->
                  byCall
                      .computeIfAbsent(
                          List.of(program.stubs().indexOf(it.stub()), call.call()),
                          _ -> new ArrayList<>())
                      .add(effect(it, inputs.object(call.result().orElseThrow()))));
    }
    byCall.forEach(
        (call, rows) -> {
          calls.add(
              new long[] {~call.getFirst(), call.getLast(), 0, 0, outputs.size(), rows.size()});
          outputs.addAll(rows);
        });
  }

  private long[] effect(Effect effect, InputObject values) {
    return switch (effect.kind()) {
      case READ, SET -> row(Output.SET, values, 0, address(effect).orElse(0L), 0);
      case FILL -> row(Output.FILL, values, effect.parameter(), effect.via() + 1, effect.offset());
      case CALLBACK ->
          row(
              Output.CALLBACK,
              values,
              effect.parameter(),
              IntStream.range(
                      0, effect.callback(program.source()).orElseThrow().parameters().size())
                  .mapToLong(i -> (effect.forwarded(i, program.source()) + 1L) << (Byte.SIZE * i))
                  .sum(),
              0);
    };
  }

  /** Empty if the source no longer has the members that the output is about. */
  private Optional<long[]> output(String stub, int key, InputObject object) {
    if (key >= StubCall.ERRNO) {
      return Optional.of(row(key >= 0 ? Output.BYTES : Output.ERRNO, object, key, 0, 0));
    }
    return StubCall.derivedPointer(inputs.layout().stubs().of(stub), key)
        .flatMap(
            fact ->
                switch (fact) {
                  case PointsInto(int pointer, int buffer) ->
                      Optional.of(
                          row(
                              pointer == RESULT ? Output.RESULT_POINTER : Output.OUTPUT_POINTER,
                              object,
                              pointer,
                              buffer,
                              0));
                  case PointsIntoItself own ->
                      program
                          .source()
                          .function(stub)
                          .flatMap(function -> MemberPointer.of(function.type(), own))
                          .map(
                              member ->
                                  row(
                                      Output.MEMBER_POINTER,
                                      object,
                                      own.structure(),
                                      member.array(),
                                      member.pointer()));
                });
  }

  private long[] row(Output kind, InputObject object, int parameter, long from, int member) {
    return new long[] {
      kind.ordinal(), addresses.address(object), object.sizeBytes(), parameter, from, member
    };
  }

  private static long[] action(int stub, StubSummary summary) {
    if (summary.first(Allocates.class).orElse(null)
        instanceof Allocates(int size, int count, int old, boolean zeroed)) {
      return new long[] {
        stub, (zeroed ? Action.ALLOCATE_ZEROS : Action.ALLOCATE).ordinal(), size, count, old
      };
    }
    Optional<Integer> block = summary.first(Releases.class).map(Releases::parameter);
    return new long[] {
      stub,
      (block.isPresent() ? Action.RELEASE : Action.ABORT).ordinal(),
      ABSENT,
      ABSENT,
      block.orElse(ABSENT)
    };
  }
}
