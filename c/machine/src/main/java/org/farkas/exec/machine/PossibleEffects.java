package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.exec.memory.ChoicePointer;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.expr.Term;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/** The effects that a symbolic run gives a call of a stub. */
@NullMarked
record PossibleEffects(Execution x) {
  private static final int MAX_CALLS = 4;
  private static final int MAX_NUMBERS = 24;
  private static final int MAX_OBJECT_BYTES = 2_048;
  private static final int MAX_FILLED_BYTES = 64;
  private static final int MAX_ROWS = 4;

  /** It may fork the run, so it comes before the call changes anything. */
  List<Effect> of(String stub, Op.Call op) {
    InputState inputs = x.state.inputState();
    if (op.callee() == null
        || !inputs.played().stubs().contains(stub)
        || inputs.callsOf(stub) >= MAX_CALLS) {
      return List.of();
    }
    FunctionInfo function = x.program.function(stub).orElseThrow();
    Set<Effect> all = new LinkedHashSet<>();
    inputs.layout().objects().stream()
        .filter(it -> !function.fromSystemHeader() && maySet(stub, it))
        .flatMap(it -> numbers(stub, it))
        .limit(MAX_NUMBERS)
        .forEach(all::add);
    List<CType> types = function.type().parameters();
    Optional<Effect> callback = Optional.empty();
    for (int i = 0;
        !stub.startsWith(CppStub.PREFIX)
            && function.passedAsWritten()
            && i < Math.min(types.size(), op.arguments().length);
        i++) {
      ValueSlot argument = new ValueSlot();
      argument.set(x.bits(op.arguments()[i]), x.reference(op.arguments()[i]));
      if (types.get(i) instanceof CType.Pointer pointer
          && decided(argument).isPresent()
          && argument.reference instanceof MemoryObject object) {
        Effect call = new Effect(Effect.Kind.CALLBACK, stub, String.valueOf(i), 0, 1, 1);
        if (object.hasContents()) {
          all.addAll(
              inputs.layout().stubs().of(stub).has(new StubSummary.OnlyReads(i))
                  ? List.of()
                  : around(stub, pointer, object, argument.bits));
          all.addAll(
              buffers(stub, String.valueOf(i), pointer.pointee(), object, (int) argument.bits));
        } else if (callback.isEmpty()
            && call.callback(x.program.source()).isPresent()
            && x.program.module().defines(object.name())
            && !x.decisions.ask(
                x.isZero(
                    x.terms.variable(
                        "callback." + stub + "." + i + "." + inputs.callsOf(stub),
                        1,
                        Term.VariableKind.INPUT)))) {
          callback = Optional.of(call);
        }
      }
    }
    callback.ifPresent(all::add);
    return List.copyOf(all);
  }

  /** The object or function that a pointer points to. A choice is decided, and the slot updated. */
  Optional<MemoryObject> decided(ValueSlot pointer) {
    for (ChoicePointer.Option each : x.choices(pointer.bits, pointer.reference)) {
      if (each.reference() instanceof MemoryObject object
          && (object.kind() == MemoryObject.Kind.FUNCTION
              || (object.hasContents() && x.memory().find(object) != null))
          && each.bits() >= 0
          && x.decisions.ask(each.guard())) {
        pointer.set(each.bits(), object);
        return Optional.of(object);
      }
    }
    return Optional.empty();
  }

  private boolean maySet(String stub, InputObject object) {
    return x.program.source().variables().stream()
        .anyMatch(
            it ->
                object.variable().filter(it.irName()::equals).isPresent()
                    && !it.fileLocal()
                    && !it.foreignConstant()
                    && !it.threadLocal()
                    && !it.fromSystemHeader()
                    && x.state
                        .inputState()
                        .layout()
                        .stubs()
                        .of(stub)
                        .all(StubSummary.SetsOnly.class)
                        .allMatch(fact -> fact.variables().contains(it.irName())));
  }

  /** The numbers of an object that the unit may name. */
  private Stream<Effect> numbers(String stub, InputObject object) {
    InputLayout layout = x.state.inputState().layout();
    Set<String> members = x.program.usedMembers(layout.function()).names().orElse(Set.of());
    return Effect.placeOf(object, layout)
        .filter(_ -> object.sizeBytes() <= MAX_OBJECT_BYTES)
        .stream()
        .flatMap(
            place ->
                ScalarCell.of(object).stream()
                    .filter(
                        it ->
                            it.bitOffset() % Byte.SIZE == 0 && PlayedEffects.isWord(it.bitWidth()))
                    .filter(
                        it ->
                            object.elementType().isNumber()
                                || members.contains(it.path().replaceAll(".*[.>]|\\[\\d+]", "")))
                    .map(
                        it ->
                            new Effect(
                                Effect.Kind.SET,
                                stub,
                                place,
                                (int) it.bitOffset() / Byte.SIZE,
                                it.bitWidth() / Byte.SIZE,
                                1)));
  }

  /** A callee can cast its argument to the structure that holds it. */
  private List<Effect> around(String stub, CType.Pointer type, MemoryObject object, long at) {
    InputState inputs = x.state.inputState();
    int id = inputs.objects().indexOf(object);
    if (id < 0
        || type.pointeeConst()
        || type.pointee().isScalar()
        || !(inputs.input(id).elementType() instanceof CType.Record whole)) {
      return List.of();
    }
    return numbers(stub, inputs.input(id))
        .filter(it -> it.offset() / whole.sizeBytes() == at / whole.sizeBytes())
        .filter(it -> it.offset() < at || it.offset() >= at + type.pointee().sizeBytes())
        .limit(MAX_NUMBERS)
        .toList();
  }

  private List<Effect> buffers(String stub, String place, CType row, MemoryObject object, int at) {
    List<Effect> all = new ArrayList<>();
    List<CType.Field> fields =
        row instanceof CType.Record record
            ? record.fields()
            : List.of(new CType.Field("", row, 0, -1));
    int rows = object.input().filter(InputObject::guessedCount).isPresent() ? 1 : MAX_ROWS;
    for (int i = 0; i < rows && at + (i + 1) * row.sizeBytes() <= object.sizeBytes(); i++) {
      for (CType.Field field : fields) {
        int offset = (int) (i * row.sizeBytes() + field.offsetBits() / Byte.SIZE);
        ValueSlot inner = new ValueSlot();
        // Such as the vectors of recvmsg. The lists of the inputs would fork the run too often.
        if (!place.contains(">")
            && object.input().isEmpty()
            && field.type() instanceof CType.Pointer type
            && type.pointee().containsPointer()
            && x.access.pointerAt(x.memory(), object, at + offset, inner)
            && inner.reference instanceof MemoryObject next
            && next.hasContents()
            && decided(inner).isPresent()) {
          all.addAll(buffers(stub, place + ">" + offset, type.pointee(), next, (int) inner.bits));
        }
        if (field.type() instanceof CType.Pointer type
            && !type.pointeeConst()
            && type.pointee().voidAsBytes() instanceof CType.Int element
            && PlayedEffects.isWord(element.widthBits())
            && x.access.pointerAt(x.memory(), object, at + offset, inner)
            && decided(inner).isPresent()
            && inner.reference instanceof MemoryObject buffer
            && buffer.hasContents()
            && !buffer.constant()
            && buffer.sizeTerm().isEmpty()
            && x.memory().find(buffer).pointers().isEmpty()) {
          long count =
              Math.min(MAX_FILLED_BYTES, buffer.sizeBytes() - inner.bits) / element.sizeBytes();
          if (count > 0) {
            all.add(
                new Effect(
                    Effect.Kind.FILL, stub, place, offset, (int) element.sizeBytes(), (int) count));
          }
        }
      }
    }
    return all;
  }
}
