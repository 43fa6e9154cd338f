package org.farkas.emit.stubs;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.RunTimeLengths;
import org.farkas.source.CType;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * What a stub copies of the memory that one of its pointers points to. In every call of the suite
 * the pointer is NULL, or points to at least that much.
 *
 * @param sizeBytes the most that it copies
 */
@NullMarked
record KeptPointee(Kind kind, int sizeBytes) {
  /** Bytes for a string, the NUL included. */
  private static final int TEXT_BYTES = 60;

  private static final int BUFFER_BYTES = 64;

  enum Kind {
    TEXT,
    /** As many bytes as the next parameter says. */
    COUNTED_BYTES,
    BYTES,
    /** One value of the type that it points to, or an array that the next parameter counts. */
    VALUE
  }

  /** What is worth copying for a parameter, given all calls of the stub. */
  static Optional<KeptPointee> of(
      String stub, CType.Function type, int parameter, List<EmissionTest> tests) {
    if (!(type.parameters().get(parameter) instanceof CType.Pointer pointer)) {
      return Optional.empty();
    }
    List<ObservedCall> calls =
        tests.stream()
            .flatMap(test -> test.callsOf(stub).stream())
            .filter(call -> !call.values().isEmpty() && !passesNull(call, parameter))
            .toList();
    if (calls.isEmpty()
        || !calls.stream().allMatch(call -> call.pointees().containsKey(parameter))) {
      return Optional.empty();
    }
    return candidates(pointer, type, parameter, calls).stream()
        .filter(kept -> calls.stream().allMatch(call -> kept.length(call, parameter).isPresent()))
        .findFirst()
        .filter(
            kept ->
                tests.stream()
                    .anyMatch(
                        test ->
                            test.callsOf(stub).stream()
                                .anyMatch(
                                    call -> kept.worthChecking(test, call, parameter, pointer))));
  }

  private static List<KeptPointee> candidates(
      CType.Pointer pointer, CType.Function type, int parameter, List<ObservedCall> calls) {
    CType pointee = pointer.pointee();
    if (!(pointee instanceof CType.Void
        || (pointee instanceof CType.Int && pointee.sizeBytes() == 1))) {
      boolean plain =
          switch (pointee) {
            case CType.Int _, CType.Enumeration _, CType.Floating _ -> true;
            case CType.Record record -> record.sizeBytes() > 0 && !record.flexible();
            default -> false;
          };
      return plain && !RunTimeLengths.in(pointee) && Declarators.spell(pointee).isPresent()
          ? List.of(
              new KeptPointee(
                  Kind.VALUE,
                  (int)
                      Math.min(
                          elements(pointee, type, parameter, calls) * pointee.sizeBytes(),
                          Integer.MAX_VALUE)))
          : List.of();
    }
    KeptPointee text = new KeptPointee(Kind.TEXT, TEXT_BYTES);
    KeptPointee counted = new KeptPointee(Kind.COUNTED_BYTES, BUFFER_BYTES);
    int least =
        calls.stream()
            .flatMap(call -> Optional.ofNullable(call.pointees().get(parameter)).stream())
            .mapToInt(each -> each.value().sizeBytes())
            .reduce(BUFFER_BYTES, Math::min);
    KeptPointee fixed = new KeptPointee(Kind.BYTES, least);
    boolean characters = pointee.isChar();
    boolean number = isBeforeNumber(type, parameter);
    if (characters) {
      return number ? List.of(text, counted) : List.of(text);
    }
    return number ? List.of(counted, fixed) : List.of(fixed);
  }

  private static boolean isBeforeNumber(CType.Function type, int parameter) {
    return parameter + 1 < type.parameters().size()
        && type.parameters().get(parameter + 1) instanceof CType.Int next
        && next.kind() == CType.IntKind.OTHER
        && next.widthBits() <= Long.SIZE;
  }

  /** The next parameter is taken for a length if it is that of the whole array in some call. */
  private static long elements(
      CType element, CType.Function type, int parameter, List<ObservedCall> calls) {
    long least = Long.MAX_VALUE;
    boolean whole = false;
    for (ObservedCall call : calls) {
      Contents contents = call.pointees().get(parameter);
      long room = contents == null ? 0 : contents.value().sizeBytes() / element.sizeBytes();
      long count = isBeforeNumber(type, parameter) ? nextNumber(call, parameter).orElse(0L) : 0;
      whole |= count == room;
      least = Math.min(least, Math.min(count, room));
    }
    return whole ? Math.max(1, least) : 1;
  }

  private static Optional<Long> nextNumber(ObservedCall call, int parameter) {
    return Optional.ofNullable(call.values().get(parameter + 1))
        .filter(count -> count.unknown().isEmpty())
        .map(count -> count.value().bits(0, Byte.SIZE * count.value().sizeBytes()));
  }

  private static boolean passesNull(ObservedCall call, int parameter) {
    Contents value = call.values().get(parameter);
    return value != null && value.value().pointers().get(0L) instanceof PointerTarget.Null;
  }

  /** How many bytes a call copies, without a NUL; empty if it is not known to have them. */
  Optional<Integer> length(ObservedCall call, int parameter) {
    Contents contents = call.pointees().get(parameter);
    if (contents == null) {
      return Optional.empty();
    }
    Optional<Integer> length =
        switch (kind) {
          case TEXT ->
              contents.knownBytes(0) >= sizeBytes - 1
                  ? Optional.of(Math.min(contents.stringLength(0).orElse(sizeBytes), sizeBytes - 1))
                  : contents.stringLength(0);
          case COUNTED_BYTES ->
              nextNumber(call, parameter)
                  .map(count -> count < 0 || count > sizeBytes ? sizeBytes : count.intValue());
          case BYTES, VALUE -> Optional.of(sizeBytes);
        };
    return length.filter(bytes -> bytes <= contents.value().sizeBytes());
  }

  /**
   * Whether a call passes data that the source has produced. An empty buffer for output is none,
   * nor is an object of the test, unless the source has written bytes into it.
   */
  boolean worthChecking(EmissionTest test, ObservedCall call, int parameter, CType.Pointer type) {
    Contents contents = call.pointees().get(parameter);
    Contents pointer = call.values().get(parameter);
    if (contents == null || pointer == null) {
      return false;
    }
    if (kind == Kind.TEXT && type.pointeeConst()) {
      return true;
    }
    ObjectValue value = contents.value();
    int[] known =
        IntStream.range(0, length(call, parameter).orElse(0))
            .filter(i -> !contents.unknown().get(i))
            .toArray();
    if (pointer.value().pointers().get(0L) instanceof PointerTarget.Into(int id, long offset)) {
      ObjectValue before =
          test.inputs().values().get(Math.min(id, test.inputs().objectCount() - 1));
      return kind != Kind.VALUE
          && id < test.inputs().objectCount()
          && IntStream.of(known)
              .filter(i -> offset + i < before.sizeBytes())
              .anyMatch(i -> value.byteAt(i) != before.byteAt((int) offset + i));
    }
    return IntStream.of(known).anyMatch(i -> type.pointeeConst() || value.byteAt(i) != 0);
  }
}
