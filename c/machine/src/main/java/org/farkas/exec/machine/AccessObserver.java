package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.SourceSpan;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.observe.Accesses;
import org.farkas.ir.Function;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/** Collects the {@link Accesses} of one concrete run. */
@NullMarked
final class AccessObserver {
  private static final int MAX_SPANS = 64;

  private final Execution x;

  /** Where a C++ unit is defined. */
  private final Optional<SourceSpan> unit;

  private final Map<MemoryObject, Set<Accesses.Span>> read = new HashMap<>();
  private final Map<MemoryObject, Set<Accesses.Span>> written = new HashMap<>();
  private final Set<String> functions = new HashSet<>();
  private final List<Accesses.Write> registers = new ArrayList<>();
  private final Set<Integer> overaligned = new HashSet<>();
  private final Set<List<Object>> volatileSpans = new HashSet<>();
  private boolean listable = true;

  /** The depth of the stack in the body of a C++ unit. */
  private int unitDepth = Integer.MAX_VALUE;

  AccessObserver(Execution x, Optional<SourceSpan> unit) {
    this.x = x;
    this.unit = unit;
  }

  void accessed(MemoryObject object, long offset, long size, boolean write) {
    Set<Accesses.Span> spans =
        (write ? written : read).computeIfAbsent(object, _ -> new HashSet<>());
    if (spans.size() < MAX_SPANS && spans.add(new Accesses.Span(offset, size))) {
      functions.add(x.frame.code.function().name());
    }
  }

  void aligned(MemoryObject object, int alignBytes) {
    object
        .input()
        .filter(it -> it.elementType().alignBytes() < alignBytes)
        .ifPresent(it -> overaligned.add(it.id()));
  }

  /** A function is about to be entered. Of C++, the writes in the last call of the unit count. */
  void entering(Function function) {
    if (unit.isPresent() && x.state.depth() < unitDepth) {
      boolean own =
          function.where().line() == unit.get().line()
              && function.where().file().equals(unit.get().file());
      unitDepth = own ? x.state.depth() + 1 : Integer.MAX_VALUE;
      if (own) {
        registers.clear();
      }
    }
  }

  /** A volatile store has been made. */
  void stored(MemoryObject object, long offset, Op.Store op, boolean inSetUp) {
    Optional<InputObject> input = object.input();
    int id =
        input
            .map(InputObject::id)
            .orElseGet(
                () -> x.listsVariableWrites ? x.state.inputState().objects().indexOf(object) : -1);
    if (id < 0) {
      return;
    }
    Accesses.Span span = new Accesses.Span(offset, op.width() / Byte.SIZE);
    volatileSpans.add(List.of(id, span));
    if (listable
        && !inSetUp
        && (unit.isEmpty() || x.state.depth() >= unitDepth)
        && input.map(AccessObserver::mayBeDevice).orElse(true)) {
      registers.add(new Accesses.Write(id, span, x.bits(op.value())));
      // Under clang, a suite cannot see an atomic update.
      listable =
          x.reference(op.value()) == null
              && !op.isAtomicUpdate()
              && registers.size() <= Accesses.MAX_WRITES;
    }
  }

  private static boolean mayBeDevice(InputObject input) {
    return input.origin() instanceof InputObject.Fixed
        || (input.origin() instanceof InputObject.Pointee
            && !input.elementType().containsPointer());
  }

  /** Whether the run may have checks that the contents of its objects do not give. */
  boolean hasEffects() {
    return registers.size() > 1 || x.program.errorNumber().filter(written::containsKey).isPresent();
  }

  Accesses atEnd(State state) {
    Map<Integer, Set<Accesses.Span>> writes = byId(written, state);
    // An object that also gets ordinary writes is no device.
    List<Accesses.Write> listed =
        registers.stream()
            .filter(
                each ->
                    listable
                        && writes.getOrDefault(each.object(), Set.of()).stream()
                            .allMatch(span -> volatileSpans.contains(List.of(each.object(), span))))
            .toList();
    int error =
        x.program
            .errorNumber()
            .filter(written::containsKey)
            .flatMap(state.memory()::contents)
            .filter(it -> it.plain(0, Integer.BYTES))
            .map(it -> (int) it.read(0, Integer.BYTES))
            .orElse(0);
    return new Accesses(byId(read, state), writes, functions, overaligned, listed, error);
  }

  private static Map<Integer, Set<Accesses.Span>> byId(
      Map<MemoryObject, Set<Accesses.Span>> spans, State state) {
    List<MemoryObject> objects = state.inputState().objects();
    return IntStream.range(0, objects.size())
        .filter(id -> spans.containsKey(objects.get(id)))
        .boxed()
        .collect(Collectors.toMap(id -> id, id -> spans.getOrDefault(objects.get(id), Set.of())));
  }
}
