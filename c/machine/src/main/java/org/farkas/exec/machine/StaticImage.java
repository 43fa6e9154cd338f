package org.farkas.exec.machine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.base.DebugLog;
import org.farkas.exec.memory.Contents;
import org.farkas.exec.memory.Memory;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.farkas.source.CppStub;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Runs a function without inputs, and turns the memory that it leaves into variables. */
@NullMarked
public final class StaticImage {
  /** The prefix of the variables that stand for allocated memory, which may be freed. */
  static final String ALLOCATED = "allocated before main.";

  private static final long MAX_INSTRUCTIONS = 20_000_000;

  private final Execution x;
  private final Memory memory;
  private final SequencedMap<String, Global> globals;
  private final Map<MemoryObject, String> blocks = new HashMap<>();
  private final Deque<MemoryObject> pending = new ArrayDeque<>();

  private StaticImage(Execution x, Memory memory) {
    this.x = x;
    this.memory = memory;
    this.globals = new LinkedHashMap<>(x.program.module().globals());
  }

  /**
   * The variables after a call; empty unless it returns and nothing outside had a part in it. The
   * stubs of C++ return zeros, as they do before a test, so the caller must not trust their
   * effects.
   */
  public static Optional<SequencedMap<String, Global>> after(
      Module module, SourceModel source, String function) {
    Machine machine =
        new Machine(module, source, Simplifications.newContext(), MachineOptions.DEFAULT);
    State state =
        machine.start(
            new InputVector(
                new InputLayout(function, List.of(), 0),
                List.of(),
                List.of(),
                List.of(),
                List.of()));
    StepResult result = machine.run(state, MAX_INSTRUCTIONS);
    boolean returned =
        result instanceof StepResult.Ended ended && ended.end() instanceof PathEnd.Returned;
    if (!returned) {
      DebugLog.log("the initialiser %s does not return: %s", function, result);
    }
    return returned
            && state.inputState().callCounts().keySet().stream()
                .allMatch(each -> each.startsWith(CppStub.PREFIX))
        ? new StaticImage(machine.execution(), state.memory()).read()
        : Optional.empty();
  }

  private Optional<SequencedMap<String, Global>> read() {
    for (MemoryObject object : x.program.globals().values()) {
      if (memory.find(object) == null) {
        continue; // freed; it stays, unused
      }
      if (x.program.errorNumber().equals(Optional.of(object))) {
        continue; // every call starts with an unknown errno
      }
      if (!Objects.equals(memory.find(object), x.program.initial().find(object))) {
        pending.add(object);
      }
    }
    while (!pending.isEmpty()) {
      MemoryObject object = pending.remove();
      Optional<Global.Initialiser> contents = contents(object);
      if (contents.isEmpty()) {
        DebugLog.log("an initialiser leaves %s with unknown contents", object.name());
        return Optional.empty();
      }
      String name = blocks.getOrDefault(object, object.name());
      Global old = globals.get(name);
      boolean internal = old == null || old.internal();
      globals.put(
          name,
          new Global(name, object.sizeBytes(), object.alignBytes(), false, internal, contents));
    }
    return Optional.of(globals);
  }

  private Optional<Global.Initialiser> contents(MemoryObject object) {
    Contents contents = memory.find(object);
    byte[] bytes = new byte[contents.sizeBytes()];
    List<Global.Relocation> relocations = new ArrayList<>();
    ValueSlot slot = new ValueSlot();
    int at = 0;
    while (at < bytes.length) {
      if (contents.plain(at, 1) || contents.isIndeterminate(at)) {
        bytes[at] = contents.rawByte(at);
        at++;
        continue;
      }
      Optional<Value> target =
          x.access.pointerAt(memory, object, at, slot) && slot.reference instanceof MemoryObject to
              ? address(to, slot.bits)
              : Optional.empty();
      if (target.isEmpty()) {
        return Optional.empty();
      }
      relocations.add(new Global.Relocation(at, target.get()));
      at += x.program.pointerBits() / Byte.SIZE;
    }
    return Optional.of(new Global.Initialiser(bytes, relocations, Optional.empty()));
  }

  private Optional<Value> address(MemoryObject object, long offset) {
    return switch (object.kind()) {
      case ABSOLUTE -> offset == 0 ? Optional.of(new Value.Null()) : Optional.empty();
      case FUNCTION -> Optional.of(new Value.FunctionAddress(object.name()));
      case GLOBAL ->
          globals.containsKey(object.name())
              ? Optional.of(new Value.GlobalAddress(object.name(), offset))
              : Optional.empty();
      case HEAP ->
          memory.find(object) == null
              ? Optional.empty()
              : Optional.of(new Value.GlobalAddress(block(object), offset));
      case STACK, INPUT, BEYOND -> Optional.empty();
    };
  }

  private String block(MemoryObject object) {
    String name = blocks.get(object);
    if (name == null) {
      name = ALLOCATED + (x.program.globals().size() + blocks.size());
      blocks.put(object, name);
      pending.add(object);
    }
    return name;
  }
}
