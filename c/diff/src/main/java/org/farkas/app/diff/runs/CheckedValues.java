package org.farkas.app.diff.runs;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.farkas.app.diff.runs.Behaviour.Fact;
import org.farkas.plan.Check;
import org.farkas.plan.ObservedValue;
import org.farkas.plan.Outcome;
import org.farkas.plan.TestPlan;
import org.farkas.report.DiffReport.Kind;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.scenario.ScenarioText;
import org.jspecify.annotations.NullMarked;

/** Turns the checks of a {@link TestPlan} into named facts. Numbers come from the native run. */
@NullMarked
final class CheckedValues {
  private static final int MAX_ELEMENTS = 256;
  private static final int MAX_FACTS = 4_000;
  private static final int MAX_DEPTH = 4;

  /**
   * An object after the run.
   *
   * @param pointers the machine's value, which knows the blocks that they point to
   * @param depth how many pointers to new blocks lead there
   */
  private record Memory(
      Kind kind,
      ObjectValue numbers,
      ObjectValue pointers,
      BitSet unknown,
      boolean predicted,
      int depth) {}

  private final Map<String, Fact> facts = new LinkedHashMap<>();
  private final Side side;
  private final InputVector inputs;
  private final NativeRun run;
  private final Outcome outcome;

  CheckedValues(Side side, InputVector inputs, NativeRun run, Outcome outcome) {
    this.side = side;
    this.inputs = inputs;
    this.run = run;
    this.outcome = outcome;
  }

  Map<String, Fact> of(TestPlan plan) {
    plan.checks().forEach(this::add);
    for (VariableInfo each : side.compared) {
      ObjectValue value = run.variables().get(each.irName());
      Optional<ObservedValue> seen =
          inputs.layout().objects().stream()
              .filter(it -> it.variable().equals(Optional.of(each.irName())))
              .findFirst()
              .flatMap(outcome::object)
              .or(() -> outcome.variable(each.irName()));
      if (value != null && seen.isPresent()) {
        add(each.name(), each.type(), 0, memory(Kind.MEMORY, value, seen.get()));
      }
    }
    outcome
        .printed()
        .ifPresent(
            it -> facts.put("the output", new Fact(Kind.OUTPUT, ScenarioText.quoted(it), true)));
    return facts;
  }

  private void add(Check check) {
    switch (check) {
      case Check.Result it ->
          run.returned().ifPresent(value -> result(memory(Kind.RESULT, value, it.expected())));
      case Check.State it
          when it.object().variable().isEmpty()
              && !it.object().isBlank()
              && it.object().id() < run.after().size() ->
          add(
              side.shown(it.object().name()),
              typeOf(it.object()),
              0,
              memory(Kind.MEMORY, run.after().get(it.object().id()), it.expected()));
      case Check.Freed it ->
          effect(side.shown(inputs.object(it.object()).name()) + " as a block", "freed", "kept");
      case Check.LiveBlocks it when !side.hidesData() ->
          effect("the number of new blocks", String.valueOf(it.most()), "0");
      case Check.ErrorNumber it -> effect("errno", String.valueOf(it.expected()), "unchanged");
      case Check.Writes it ->
          effect(
              "the order of writes",
              it.expected().stream()
                  .map(
                      each ->
                          "%s%s = %d"
                              .formatted(
                                  inputs.object(each.object()).name(),
                                  each.span().offset() == 0 ? "" : "+" + each.span().offset(),
                                  each.value()))
                  .toList()
                  .toString(),
              "at most one write");
      case Check.Command it -> {
        String count = String.valueOf(run.stubCalls().getOrDefault(it.stub(), 0));
        facts.put(calls(it.stub()), new Fact(Kind.CALLS, count, count, false, "0"));
        IntStream.range(0, it.first().size()).forEach(i -> arguments(it.first().get(i), i));
      }
      case Check.Query it -> {
        facts.put(calls(it.stub()), new Fact(Kind.CALLS, "", false));
        IntStream.range(0, it.calls().size()).forEach(i -> arguments(it.calls().get(i), i));
      }
      default -> {} // the end, the output and variables are read apart, and blocks through their
        // pointers
    }
  }

  private static String calls(String stub) {
    return "the number of calls of " + ScenarioText.stub(stub);
  }

  static CType typeOf(InputObject object) {
    return object.count() == 1
        ? object.elementType()
        : new CType.Array(object.elementType(), object.count());
  }

  private void effect(String name, String text, String otherwise) {
    facts.put(name, new Fact(Kind.MEMORY, text, text, true, otherwise));
  }

  private void result(Memory memory) {
    FunctionInfo entry = side.source.function(inputs.layout().function()).orElseThrow();
    if (entry.cpp().isEmpty()) {
      add(Behaviour.RESULT, entry.type().result(), 0, memory);
      return;
    }
    for (CppEntry.View view : entry.entry().orElseThrow().result()) {
      CType.Field field = CppFacts.member(entry, view.member());
      if (view.guard().isEmpty()) {
        add(
            view.path().text().replace("@", Behaviour.RESULT),
            field.type(),
            field.offsetBits() / Byte.SIZE,
            memory);
      }
    }
  }

  private void arguments(ObservedCall call, int number) {
    List<CType> types =
        side.runs.machine().stubType(call.function()).map(it -> it.parameters()).orElse(List.of());
    new TreeMap<>(call.values())
        .forEach(
            (index, value) -> {
              String name =
                  "argument %d of %s%s"
                      .formatted(
                          index + 1,
                          ScenarioText.stub(call.function()),
                          number > 0 ? " #" + (number + 1) : "");
              CType type =
                  index < types.size()
                      ? types.get(index)
                      : new CType.Int(
                          "", Byte.SIZE * value.value().sizeBytes(), true, CType.IntKind.OTHER, 1);
              ObservedCall.Contents pointee = call.pointees().get(index);
              if (pointee != null && type instanceof CType.Pointer pointer) {
                facts.put(name, new Fact(Kind.CALLS, "a pointer", true));
                block(
                    name,
                    pointer.pointee(),
                    0,
                    new Memory(
                        Kind.CALLS,
                        pointee.value(),
                        pointee.value(),
                        pointee.unknown(),
                        true,
                        MAX_DEPTH));
              } else if (type instanceof CType.Pointer || value.value().pointers().isEmpty()) {
                add(
                    name,
                    type,
                    0,
                    new Memory(
                        Kind.CALLS,
                        value.value(),
                        value.value(),
                        value.unknown(),
                        true,
                        MAX_DEPTH));
              }
            });
  }

  private static Memory memory(Kind kind, ObjectValue real, ObservedValue seen) {
    BitSet unknown = seen.detail().map(ObservedCall.Contents::unknown).orElse(seen.unknown());
    return new Memory(
        kind,
        real,
        seen.detail().map(ObservedCall.Contents::value).orElse(seen.value()),
        unknown,
        false,
        0);
  }

  private static boolean isKnown(Memory memory, long from, long bytes) {
    return from + bytes <= memory.numbers().sizeBytes()
        && memory.unknown().get((int) from, (int) (from + bytes)).isEmpty();
  }

  private void add(String name, CType type, long at, Memory memory) {
    switch (type) {
      case CType.Array it -> {
        if (it.element().isChar()) {
          text(name + " as a string", at, it.count(), memory);
        }
        for (int i = 0; i < Math.min(it.count(), MAX_ELEMENTS) && facts.size() < MAX_FACTS; i++) {
          add(
              ScalarCell.elementName(name, i),
              it.element(),
              at + i * it.element().sizeBytes(),
              memory);
        }
      }
      case CType.Record it ->
          it.fields().stream()
              .filter(field -> !side.types.hides(field))
              .forEach(
                  field -> {
                    String member =
                        field.name().isEmpty() ? name : ScalarCell.memberName(name, field.name());
                    if (field.bitField()) {
                      number(
                          new ScalarCell(
                              Byte.SIZE * at + field.offsetBits(),
                              field.bitWidth(),
                              field.bitWidth(),
                              field.type(),
                              member),
                          memory);
                    } else {
                      add(member, field.type(), at + field.offsetBits() / Byte.SIZE, memory);
                    }
                  });
      case CType.Pointer it when isKnown(memory, at, it.sizeBytes()) ->
          pointer(name, it, memory.pointers().targetAt(at), memory);
      case CType.Floating it when ScalarCell.varies(it) ->
          number(new ScalarCell(Byte.SIZE * at, it.valueBits(), it.valueBits(), it, name), memory);
      case CType it when it.isInteger() && it.sizeBytes() > 0 -> {
        int bits = Byte.SIZE * (int) it.sizeBytes();
        number(new ScalarCell(Byte.SIZE * at, bits, bits, it, name), memory);
      }
      default -> {}
    }
  }

  private void number(ScalarCell cell, Memory memory) {
    long from = cell.bitOffset() / Byte.SIZE;
    boolean address =
        memory
            .pointers()
            .pointers()
            .subMap(from - side.source.pointerBytes() + 1, from + 1)
            .values()
            .stream()
            .anyMatch(it -> !(it instanceof PointerTarget.Null));
    if (!address
        && isKnown(
            memory, from, Math.ceilDiv(cell.bitOffset() + cell.bitWidth(), Byte.SIZE) - from)) {
      String text = cell.text(memory.numbers());
      String raw =
          cell.type().isInteger()
              ? cell.integer(memory.numbers()).toString()
              : text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
      facts.put(cell.path(), new Fact(memory.kind(), text, raw, memory.predicted(), ""));
    }
  }

  private void text(String name, long at, long most, Memory memory) {
    StringBuilder text = new StringBuilder();
    for (long i = at; i < at + most && isKnown(memory, i, 1); i++) {
      char next = (char) Byte.toUnsignedInt(memory.numbers().byteAt((int) i));
      if (next == 0) {
        facts.put(
            name,
            new Fact(memory.kind(), ScenarioText.quoted(text.toString()), memory.predicted()));
        return;
      }
      text.append(next);
    }
  }

  private void pointer(String name, CType.Pointer type, PointerTarget target, Memory memory) {
    String text =
        switch (target) {
          case PointerTarget.Null _ -> "NULL";
          case PointerTarget.Into it
              when it.object() < inputs.objectCount() && !side.types.reinterprets() ->
              ("&" + side.shown(inputs.object(it.object()).name())).replaceFirst("^&\\*", "")
                  + (it.offsetBytes() == 0 ? "" : " + %d bytes".formatted(it.offsetBytes()));
          case PointerTarget.Function it ->
              side.other.function(it.name()).isPresent() ? it.name() : "";
          default -> "a pointer";
        };
    facts.put(name, new Fact(memory.kind(), text, memory.predicted()));
    if (target instanceof PointerTarget.Into it
        && it.object() >= inputs.objectCount()
        && it.offsetBytes() >= 0
        && memory.depth() < MAX_DEPTH) {
      outcome
          .details()
          .map(end -> end.objects().get(it.object()))
          .ifPresent(
              block ->
                  block(
                      name,
                      type.pointee(),
                      it.offsetBytes(),
                      new Memory(
                          memory.kind(),
                          block.value(),
                          block.value(),
                          block.unknown(),
                          true,
                          memory.depth() + 1)));
    }
  }

  private void block(String pointer, CType pointee, long at, Memory memory) {
    CType element = pointee.voidAsBytes();
    long count = (memory.numbers().sizeBytes() - at) / Math.max(1, element.sizeBytes());
    if (element.isChar()) {
      text(pointer + " as a string", at, count, memory);
    } else {
      add(
          pointer.contains(" ") ? "*(" + pointer + ")" : "*" + pointer,
          element.isNumber() ? new CType.Array(element, count) : element,
          at,
          memory);
    }
  }
}
