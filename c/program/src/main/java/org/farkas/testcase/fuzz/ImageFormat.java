package org.farkas.testcase.fuzz;

import java.util.List;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * How the fuzzer changes an {@link Image}, and how an image becomes the inputs of a run. A format
 * is extended only by appending bytes, so that a corpus stays valid.
 *
 * @param base the inputs that the blocks write over
 * @param defaults gives the size of images, and the bytes that older ones lack
 * @param words texts that the program may look for
 */
@NullMarked
public record ImageFormat(
    InputVector base, Image defaults, List<Block> blocks, List<Field> fields, List<String> words) {

  /** A part of an image, and where it goes before a run. Blocks are applied in order. */
  public sealed interface Block {
    /** Where it starts in the image, in bytes. */
    int offset();
  }

  /** The first bytes of an object. */
  public record Memory(int offset, int object, int sizeBytes) implements Block {}

  /** The contents of a stream or of standard input, a byte for each character. */
  public record Characters(int offset, int object, int capacity, int lengthOffset)
      implements Block {}

  /** The results of the first calls of a stub. Later calls return zero. */
  public record Results(int offset, String stub, int resultBytes, int lengthOffset)
      implements Block {}

  /** A pointer in an object, as a 32-bit index into its choices. */
  public record Pointer(int offset, int object, PointerSlot slot, List<PointerTarget> choices)
      implements Block {}
}
