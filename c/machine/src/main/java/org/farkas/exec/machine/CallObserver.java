package org.farkas.exec.machine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.observe.PrintFormat;
import org.farkas.ir.Function;
import org.farkas.ir.Type;
import org.farkas.source.CType;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;

/** Notes what functions without source are given, and what is printed, in one concrete run. */
final class CallObserver {

  private static final int POINTEE_BYTES = 128;
  private static final int VARIABLE_ARGUMENTS = 6;

  /** Longer output is not kept. A pipe holds at least twice as much. */
  private static final int PRINTED_CHARACTERS = 2_000;

  final AccessObserver accesses;

  private final Execution x;
  private final List<ObservedCall> calls = new ArrayList<>();
  private Optional<String> printed = Optional.of("");

  private final boolean keepsStart;
  private Optional<State> start = Optional.empty();

  CallObserver(Execution x, InputVector inputs, boolean keepsStart) {
    this.keepsStart = keepsStart;
    this.x = x;
    this.accesses =
        new AccessObserver(
            x,
            x.program
                .function(inputs.layout().function())
                .filter(it -> it.cpp().isPresent())
                .map(FunctionInfo::where));
  }

  void entering(Function function) {
    accesses.entering(function);
    if (keepsStart && x.frame == x.state.frame(0)) {
      EntryKind entry = EntryKind.of(x.frame.code.function().name());
      if (entry.isPrepared() && entry.unit().equals(function.name())) {
        start = Optional.of(x.state.copy());
      }
    }
  }

  /** The state between the calls of the set-up and that of the function under test. */
  Optional<State> start() {
    return start;
  }

  List<ObservedCall> calls() {
    return List.copyOf(calls);
  }

  /** What the function under test has written to standard output; empty if that is not known. */
  Optional<String> printed() {
    return printed;
  }

  /** Notes the call of a stub that is being made. */
  void called(String name, Optional<CType.Function> type, Op.Call op) {
    if (calls.size() >= Machine.MAX_OBSERVED_CALLS) {
      return;
    }
    List<CType> parameters = type.map(CType.Function::parameters).orElse(List.of());
    boolean hidden =
        type.isPresent() && type.get().result() instanceof CType.Record && op.result() < 0;

    Map<Integer, Contents> values = new HashMap<>();
    Map<Integer, Contents> pointees = new HashMap<>();
    Snapshots snapshots = new Snapshots(x, x.state);
    int at = hidden ? 1 : 0;
    for (int i = 0; i < parameters.size() && at < op.arguments().length; i++) {
      CType parameter = parameters.get(i);
      int size = Math.toIntExact(parameter.sizeBytes());
      // A small structure is passed in one or two registers, a larger one in memory.
      boolean inMemory = op.byValueBytes()[at] > 0;
      int count =
          inMemory || isScalar(parameter) ? 1 : Math.ceilDiv(size, x.program.pointerBits() / 8);
      if (!(isScalar(parameter) || parameter instanceof CType.Record)
          || at + count > op.arguments().length) {
        break;
      }
      Optional<Contents> value =
          inMemory
              ? snapshots.pointee(slot(op, at), size)
              : Optional.of(registers(snapshots, op, at, count, isScalar(parameter) ? 0 : size));
      if (value.isPresent() && fits(parameter, value.get())) {
        values.put(i, value.get());
        Optional<Contents> pointee =
            parameter instanceof CType.Pointer
                ? snapshots.pointee(slot(op, at), POINTEE_BYTES)
                : Optional.empty();
        if (pointee.isPresent()) {
          pointees.put(i, pointee.get());
        }
      }
      at += count;
    }
    // Only the width of an int is the same on other machines.
    for (int i = parameters.size();
        values.size() == i
            && type.filter(CType.Function::variadic).isPresent()
            && i < parameters.size() + VARIABLE_ARGUMENTS
            && at < op.arguments().length
            && op.argumentTypes()[at].equals(new Type.Int(Integer.SIZE));
        i++) {
      values.put(i, registers(snapshots, op, at++, 1, 0));
    }
    calls.add(new ObservedCall(name, values, pointees, x.marks.inSetUp() || inSetUp()));
  }

  /** Notes the call of an output function that is being made. */
  void printing(String name, Op.Call op) {
    Optional<MemoryObject> output = x.program.standardStreamOf("puts");
    boolean toOutput =
        name.matches("(__)?v?[wd]?printf.*|puts|putchar.*")
            || Arrays.stream(op.arguments())
                .anyMatch(each -> output.isPresent() && x.reference(each) == output.get());
    if (toOutput && printed.isPresent() && !name.startsWith("fflush") && !inSetUp()) {
      printed =
          output(name, op)
              .map(printed.get()::concat)
              .filter(all -> all.length() <= PRINTED_CHARACTERS);
    }
  }

  private Optional<String> output(String name, Op.Call op) {
    Snapshots snapshots = new Snapshots(x, x.state);
    List<PrintFormat.Argument> all = new ArrayList<>();
    for (int i = 0; i < op.arguments().length; i++) {
      Contents value = registers(snapshots, op, i, 1, 0);
      int size = value.value().sizeBytes();
      all.add(
          new PrintFormat.Argument(
              Optional.of(value.value().bits(0, 8 * size))
                  .filter(_ -> size <= Long.BYTES && value.knownBytes(0) == size),
              8 * size,
              snapshots.pointee(slot(op, i), PRINTED_CHARACTERS).flatMap(CallObserver::text)));
    }
    int format = name.equals("fprintf") ? 1 : 0;
    return switch (name) {
      case "printf", "fprintf" ->
          all.stream()
              .skip(format)
              .findFirst()
              .flatMap(PrintFormat.Argument::text)
              .flatMap(text -> PrintFormat.of(text, all.subList(format + 1, all.size())));
      case "puts" -> PrintFormat.of("%s\n", all);
      case "fputs" -> PrintFormat.of("%s", all);
      case "putchar", "putc", "fputc" -> PrintFormat.of("%c", all);
      default -> Optional.empty();
    };
  }

  /** Whether the run is that of a prepared entry, which has not yet made its last call. */
  boolean inSetUp() {
    Frame entry = x.state.frame(0);
    String name = entry.code.function().name();
    return EntryKind.of(name).isPrepared()
        && Arrays.stream(entry.code.operations())
            .skip(entry.position)
            .anyMatch(
                each ->
                    each instanceof Op.Call call
                        && call.callee() != null
                        && call.callee().name().equals(EntryKind.of(name).unit()));
  }

  private ValueSlot slot(Op.Call op, int argument) {
    ValueSlot slot = new ValueSlot();
    slot.set(x.bits(op.arguments()[argument]), x.reference(op.arguments()[argument]));
    return slot;
  }

  private Contents registers(Snapshots snapshots, Op.Call op, int first, int count, int size) {
    List<Type> types = Arrays.asList(op.argumentTypes()).subList(first, first + count);
    List<ValueSlot> slots = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      slots.add(slot(op, first + i));
    }
    return snapshots.registers(types, slots, size);
  }

  private static boolean fits(CType parameter, Contents value) {
    return value.value().sizeBytes() == parameter.sizeBytes()
        && (parameter.containsPointer() || value.value().pointers().isEmpty());
  }

  private static boolean isScalar(CType type) {
    return switch (type) {
      case CType.Int _, CType.Enumeration _, CType.Pointer _ -> true;
      case CType.Floating floating -> floating.valueBits() == 32 || floating.valueBits() == 64;
      case CType.Void _, CType.Array _, CType.Record _, CType.Function _, CType.Opaque _ -> false;
    };
  }

  private static Optional<String> text(Contents contents) {
    return contents
        .stringLength(0)
        .map(
            length -> new String(contents.value().bytes(), 0, length, StandardCharsets.ISO_8859_1));
  }
}
