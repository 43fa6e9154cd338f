package org.farkas.library.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * A function that a suite defines: a callback, or a stub for a function of the project that the
 * library lacks. Its kind follows from its type.
 *
 * @param label its name in the log of calls
 * @param answer what it returns when it succeeds
 * @param isStub whether the linker knows it by its label
 */
@NullMarked
public record FakeFunction(
    String name, String label, CType.Function type, Kind kind, Answer answer, boolean isStub) {
  private static final String SEND = "farkas_system_send";

  /** What it does. */
  public enum Kind {
    /** Logs its arguments. */
    RECORD,
    ALLOCATE,
    FREE,
    COMPARE,
    EQUAL,
    /** Returns the number of an item, or a part of it. */
    HASH,
    /** Returns its first pointer. */
    COPY,
    /** Reads or writes shared memory at an address. */
    DEVICE,
    /** Reads the next bytes of a shared pipe. */
    READ
  }

  /** Libraries disagree on the result that means success, so the search tries each. */
  public enum Answer {
    ZERO,
    ONE,
    SIZE
  }

  /** The fakes that may serve as a callback; the first is the most usual. */
  static List<FakeFunction> candidates(String label, CType.Function type, boolean besideAllocator) {
    FakeFunction plain =
        new FakeFunction("fake_" + label, label, type, Kind.RECORD, Answer.ZERO, false);
    Kind kind = plain.likelyKind(besideAllocator);
    List<FakeFunction> all =
        new ArrayList<>(List.of(plain.as("", kind, kind == Kind.READ ? Answer.SIZE : Answer.ZERO)));
    if (type.result().isInteger() && Set.of(Kind.RECORD, Kind.DEVICE, Kind.READ).contains(kind)) {
      all.add(plain.as("_returning_1", kind, Answer.ONE));
      if (kind == Kind.READ) {
        all.add(plain.as("_returning_0", kind, Answer.ZERO));
      } else if (plain.buffer() >= 0 && !type.result().isBool()) {
        all.add(plain.as("_returning_size", kind, Answer.SIZE));
      }
    }
    if (kind == Kind.RECORD
        && type.result().isInteger()
        && type.parameters().size() == 1
        && plain.positions(FakeFunction::isUntyped).size() == 1) {
      all.add(plain.as("_if_odd", Kind.HASH, Answer.ONE));
    }
    return all;
  }

  /** A stub whose type needs no header. */
  static Optional<FakeFunction> stub(FunctionInfo function) {
    return PlainTypes.of(function.type(), false)
        .map(
            type -> {
              FakeFunction first = candidates(function.name(), type, true).getFirst();
              Kind kind =
                  Set.of(Kind.ALLOCATE, Kind.FREE, Kind.DEVICE, Kind.READ).contains(first.kind)
                      ? first.kind
                      : Kind.RECORD;
              return new FakeFunction(
                  "stub_" + function.name(),
                  function.name(),
                  type,
                  kind,
                  type.result().isBool() ? Answer.ONE : first.answer,
                  true);
            });
  }

  /** The stub for reading or writing a descriptor, if the name is that of one. */
  static Optional<FakeFunction> ofDescriptors(String name) {
    // The record of a committed suite may name the second.
    boolean writes = name.equals(SEND) || name.equals("farkas_system_write");
    CType size = new CType.Int("long", Long.SIZE, true, CType.Int.INT.kind(), Long.BYTES);
    CType.Function type =
        new CType.Function(
            size,
            List.of(CType.Int.INT, new CType.Pointer(new CType.Void(), writes, Long.BYTES), size),
            false,
            true);
    return Optional.of(
            new FakeFunction(name, name, type, writes ? Kind.RECORD : Kind.READ, Answer.SIZE, true))
        .filter(_ -> writes || name.equals("farkas_system_read"));
  }

  /** Whether a parameter is a real descriptor, whose number varies between runs. */
  public boolean isDescriptor(int position) {
    return position == 0 && name.equals(SEND);
  }

  FakeFunction as(String suffix, Kind other, Answer result) {
    return new FakeFunction(name + suffix, label, type, other, result, isStub);
  }

  private Kind likelyKind(boolean besideAllocator) {
    int untyped = positions(FakeFunction::isUntyped).size();
    int numbers = positions(CType::isInteger).size();
    boolean returnsNumber = type.result().isInteger();
    if (isUntyped(type.result())) {
      return numbers > 0 ? Kind.ALLOCATE : untyped > 0 ? Kind.COPY : Kind.RECORD;
    } else if (untyped > 0 && besideAllocator && label.matches("(?i).*(free|dealloc|release).*")) {
      return Kind.FREE;
    } else if (returnsNumber && untyped > 0 && label.matches("(?i).*hash.*")) {
      return Kind.HASH;
    } else if (returnsNumber
        && untyped >= 2
        && numbers == 0
        && type.parameters().get(0).equals(type.parameters().get(1))) {
      return type.result().isBool() || label.matches("(?i).*(eq|match|same).*")
          ? Kind.EQUAL
          : Kind.COMPARE;
    } else if (buffer() >= 0 && !addresses().isEmpty() && !pointer(buffer()).pointee().isChar()) {
      return Kind.DEVICE;
    }
    return buffer() >= 0
            && !pointer(buffer()).pointeeConst()
            && !label.matches("(?i).*(write|send|put).*")
        ? Kind.READ
        : Kind.RECORD;
  }

  public static boolean isUntyped(CType type) {
    return type instanceof CType.Pointer it && it.pointee() instanceof CType.Void;
  }

  public CType.Pointer pointer(int position) {
    return (CType.Pointer) type.parameters().get(position);
  }

  public List<Integer> positions(Predicate<CType> wanted) {
    return IntStream.range(0, type.parameters().size())
        .filter(i -> wanted.test(type.parameters().get(i)))
        .boxed()
        .toList();
  }

  /**
   * Whether a parameter points to bytes, and the next is their number. A first void pointer is
   * mostly a context.
   */
  public boolean isBuffer(int at) {
    List<CType> all = type.parameters();
    return at >= 0
        && at + 1 < all.size()
        && all.get(at) instanceof CType.Pointer data
        && data.pointee().voidAsBytes().isByte()
        && all.get(at + 1) instanceof CType.Int size
        && !size.isBool()
        && !size.isChar()
        && (at > 0
            || !isUntyped(data)
            || data.pointeeConst()
            || (size.spelling().matches("(?i).*size.*") && !isBuffer(2)));
  }

  /** The position of the last buffer, or -1. */
  public int buffer() {
    return IntStream.range(0, type.parameters().size()).filter(this::isBuffer).max().orElse(-1);
  }

  /** The numbers other than the sizes of buffers: an address, or a block and an offset. */
  public List<Integer> addresses() {
    return positions(it -> it instanceof CType.Int && !it.isBool()).stream()
        .filter(it -> it != buffer() + 1 && (it < 2 || !isBuffer(it - 1)))
        .toList();
  }

  /** The pointers to one number or pointer that it sets. */
  public List<Integer> outputs() {
    return positions(
        each ->
            each instanceof CType.Pointer it
                && !it.pointeeConst()
                && !it.pointee().isByte()
                && (it.pointee().isNumber()
                    || (it.pointee() instanceof CType.Pointer to && !to.pointeeConst())));
  }
}
