package org.farkas.search.entry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.farkas.exec.library.BufferLengths;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * A pointer to numbers, and the parameter after it whose name says that it is their number.
 *
 * @param pointer the id of the input object that holds the pointer
 * @param length the same for the number
 */
@NullMarked
public record BufferArguments(int pointer, int length) {
  public static final int MAX_GROWN = 512;

  /**
   * The pairs of one call.
   *
   * @param ids by position, the input object of each argument; negative if it has none
   */
  public static List<BufferArguments> of(FunctionInfo function, List<Integer> ids) {
    List<BufferArguments> pairs = new ArrayList<>();
    List<FunctionInfo.Parameter> parameters = function.parameters();
    for (int i = 0; i + 1 < parameters.size(); i++) {
      if (parameters.get(i).declaredType() instanceof CType.Pointer pointer
          && (pointer.pointee() instanceof CType.Int || pointer.pointee() instanceof CType.Void)
          && isNumber(parameters.get(i + 1))
          && BufferLengths.belong(
              parameters.get(i).name(),
              parameters.get(i + 1).name(),
              pointer.pointee() instanceof CType.Void || pointer.pointee().sizeBytes() == 1)
          && Math.min(ids.get(i), ids.get(i + 1)) >= 0) {
        pairs.add(new BufferArguments(ids.get(i), ids.get(i + 1)));
      }
    }
    return pairs;
  }

  public static boolean isNumber(FunctionInfo.Parameter parameter) {
    return parameter.declaredType() instanceof CType.Int type && type.widthBits() <= Long.SIZE;
  }

  /** The array of numbers to whose start the pointer points. */
  public Optional<InputObject> buffer(InputVector inputs) {
    return inputs.values().get(pointer).pointers().get(0L) instanceof PointerTarget.Into into
            && into.offsetBytes() == 0
        ? Optional.of(inputs.object(into.object()))
            .filter(each -> each.elementType() instanceof CType.Int && !each.sparse())
        : Optional.empty();
  }

  public InputVector withLength(InputVector inputs, long value) {
    return inputs.withValue(
        length, inputs.values().get(length).withBits(0, widthBits(inputs), value));
  }

  /** The inputs with a buffer that is as long as the number says, the likeliest way first. */
  public List<InputVector> agreeing(InputVector inputs) {
    long said = inputs.values().get(length).bits(0, widthBits(inputs));
    InputObject array = buffer(inputs).orElse(null);
    if (array == null || !array.guessedCount() || Long.compareUnsigned(said, array.count()) <= 0) {
      return List.of();
    }
    InputVector shorter = withLength(inputs, array.count());
    if (Long.compareUnsigned(said, MAX_GROWN) > 0 || !array.slots().isEmpty()) {
      return List.of(shorter);
    }
    InputObject grown = array.withCount(said, List.of());
    ObjectValue old = inputs.values().get(array.id());
    return List.of(
        inputs.with(
            grown,
            new ObjectValue(Arrays.copyOf(old.bytes(), (int) grown.sizeBytes()), old.pointers())),
        shorter);
  }

  private int widthBits(InputVector inputs) {
    return (int) inputs.object(length).sizeBytes() * Byte.SIZE;
  }
}
