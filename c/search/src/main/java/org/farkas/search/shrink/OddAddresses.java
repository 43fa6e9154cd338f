package org.farkas.search.shrink;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** Moves the bytes of a buffer to an odd address, where a wider access of the code is aligned. */
@NullMarked
public final class OddAddresses {
  private OddAddresses() {}

  /** The inputs with one buffer moved, in each possible way. */
  public static Stream<InputVector> of(InputVector inputs) {
    return InputPointer.of(inputs)
        .flatMap(
            pointer ->
                pointer.slot().in(inputs.values().get(pointer.object()))
                            instanceof PointerTarget.Into to
                        && to.offsetBytes() == 0
                    ? IntStream.range(1, Long.BYTES)
                        .boxed()
                        .flatMap(
                            shift ->
                                placed(
                                    inputs,
                                    pointer,
                                    to.object(),
                                    inputs.values().get(to.object()).bytes(),
                                    shift)
                                    .stream())
                    : Stream.empty());
  }

  static Optional<InputVector> placed(
      InputVector inputs, InputPointer pointer, int buffer, byte[] contents, int shift) {
    InputObject object = inputs.object(buffer);
    if (!object.guessedCount()
        || !object.elementType().isByte()
        || !object
            .origin()
            .equals(new InputObject.Pointee(pointer.object(), pointer.slot().offsetBytes()))) {
      return Optional.empty();
    }
    byte[] bytes = new byte[shift + contents.length + (object.terminated() ? 1 : 0)];
    System.arraycopy(contents, 0, bytes, shift, contents.length);
    return Optional.of(
        pointer.with(
            inputs.with(
                object.withCount(bytes.length, List.of()), new ObjectValue(bytes, new TreeMap<>())),
            new PointerTarget.Into(buffer, shift)));
  }
}
