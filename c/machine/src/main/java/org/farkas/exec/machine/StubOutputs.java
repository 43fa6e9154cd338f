package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.ir.Type;
import org.farkas.source.CType;
import org.farkas.source.PointeeTypes;

/**
 * Where a function without source writes: what its pointer arguments lead to, and how much of it.
 */
final class StubOutputs {
  private final Execution x;
  private final Pointers pointers;
  private final StubObjects objects;
  private final StubBuffers buffers;

  StubOutputs(Execution x, Pointers pointers, StubObjects objects) {
    this.x = x;
    this.pointers = pointers;
    this.objects = objects;
    this.buffers = new StubBuffers(x);
  }

  /** The type of a stub, with a parameter for the variable argument that this call may write. */
  CType.Function typeAt(String name, CType.Function type, Op.Call op) {
    PointeeTypes pointees = x.program.source().pointees();
    int own = type.parameters().size();
    return type.variadic()
            && op.arguments().length == own + 1
            && op.argumentTypes()[own] instanceof Type.Pointer
            && !(pointees
                    .written()
                    .getOrDefault(
                        new PointeeTypes.Argument(
                            x.frame.code.function().name(), name, own, x.where().line()),
                        new CType.Void())
                instanceof CType.Void)
        ? pointees.withVariableOutput(name, type, x.program.source().pointerBytes())
        : type;
  }

  /**
   * Decides what each pointer argument points to.
   *
   * @param library whether it is a function of the library that may write more than tests choose
   * @return for each C parameter what is written through it
   */
  List<Optional<StubBuffers.Extent>> resolve(StubSite site, boolean library) {
    String name = site.name();
    CType.Function type = site.type();
    Op.Call op = site.op();
    int first = site.hidden() ? 1 : 0;
    List<Optional<StubBuffers.Extent>> targets = new ArrayList<>();
    boolean simple = op.arguments().length - first >= type.parameters().size();
    for (int i = 0; i < type.parameters().size(); i++) {
      Optional<StubBuffers.Extent> target = Optional.empty();
      int parameter = i;
      boolean untyped = !library && buffers.untyped(name, type, i);
      Optional<CType.Pointer> written =
          library || untyped
              ? Optional.empty()
              : objects.written(
                  name,
                  type,
                  i,
                  x.state.inputState().layout().function(),
                  new PointeeTypes.Argument(
                      x.frame.code.function().name(), name, i, x.where().line()));
      if (simple
          && op.argumentTypes()[first + i] instanceof Type.Pointer
          && (StubObjects.isOutput(type.parameters().get(i), library)
              || untyped
              || written.isPresent())) {
        pointers.followNumber(op.arguments()[first + i]);
        target =
            extent(
                name,
                written.map(to -> with(type, parameter, to)).orElse(type),
                op,
                first,
                i,
                library);
        if (written.isPresent()) {
          target = target.map(StubBuffers.Extent::andMore); // no declaration says how much it is
        }
      }
      targets.add(target);
    }
    return targets;
  }

  void deliver(MemoryObject result, StubSite site) {
    Op.Call op = site.op();
    if (site.hidden()) {
      int target = op.arguments()[0];
      x.access.copy(
          x.memory(),
          result,
          0,
          (MemoryObject) x.reference(target),
          (int) x.bits(target),
          (int) site.type().result().sizeBytes());
    } else if (op.result() >= 0) {
      new UnitEntry(x).load(x.state, result, 0, op.resultType(), x.slot);
      x.set(op.result(), x.slot);
    }
  }

  void write(MemoryObject output, int target) {
    if (output.sizeBytes() > ((MemoryObject) x.reference(target)).sizeBytes() - x.bits(target)) {
      throw noRoom();
    }
    x.sharing.accessed((MemoryObject) x.reference(target), true);
    x.access.copy(
        x.memory(),
        output,
        0,
        (MemoryObject) x.reference(target),
        (int) x.bits(target),
        (int) output.sizeBytes());
  }

  /** What a test plans to be written is written, unless there is no place for it: NULL. */
  void requireNone(int operand) {
    Object reference = x.reference(operand);
    boolean none = reference instanceof MemoryObject object && !object.hasContents();
    if (!none) {
      throw noRoom();
    }
  }

  private Interruption noRoom() {
    return x.unsupported("a stub that writes beyond the end of a buffer");
  }

  private static CType.Function with(CType.Function type, int parameter, CType given) {
    List<CType> parameters = new ArrayList<>(type.parameters());
    parameters.set(parameter, given);
    return new CType.Function(type.result(), parameters, type.variadic(), type.prototyped());
  }

  private Optional<StubBuffers.Extent> extent(
      String name, CType.Function type, Op.Call op, int first, int parameter, boolean library) {
    CType pointee = ((CType.Pointer) type.parameters().get(parameter)).pointee();
    int operand = pointers.resolve(op.arguments()[first + parameter], false);
    if (!(x.reference(operand) instanceof MemoryObject object)) {
      return Optional.empty(); // somewhere in an object of which nothing is known from now on
    }
    x.requireFollowed(object);
    boolean room =
        object.hasContents()
            && !object.constant()
            && x.memory().find(object) != null
            && x.bits(operand) >= 0
            && x.bits(operand) <= object.sizeBytes() - Math.max(1, pointee.sizeBytes());
    if (!room && object.input().isPresent()) {
      x.state.setBeyondVersion(x.nextBeyondVersion()); // it may write behind what is guessed of it
    }
    if (!room) {
      return Optional.empty();
    }
    StubBuffers.Extent one = new StubBuffers.Extent(operand, pointee, 1, false, false);
    if (library) {
      return Optional.of(one);
    }
    long arrayBytes =
        objects
            .passedArray(name, parameter, x.state.inputState().layout().function())
            .map(CType::sizeBytes)
            .orElse(0L);
    Optional<StubBuffers.Extent> extent =
        buffers.extent(name, type, op, first, parameter, operand, arrayBytes);
    // A test's stub writes what is planned for it, whatever the number says in its run.
    return x.concrete() ? extent.or(() -> Optional.of(one)) : extent;
  }
}
