package org.farkas.strategy.strengthen;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.farkas.search.shrink.InputCell;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Makes texts and buffers longer than a search for coverage needs them, to reach size limits. */
@NullMarked
final class LongTexts {
  private static final int MAX_BYTES = 2_048;
  private static final int[] REPEATS = {20, 40, 70, 140, 300, 1_100};

  private LongTexts() {}

  /** Replaces one of the used bytes with many, and adds as much to some of the lengths. */
  static Optional<InputVector> stretched(
      InputVector inputs, List<InputCell> used, SplittableRandom random) {
    List<InputCell> bytes =
        used.stream().filter(it -> mayGrow(inputs.object(it.object()))).toList();
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    InputCell place = bytes.get(random.nextInt(bytes.size()));
    String part =
        Character.toString(place.bits(inputs) == 0 ? 'a' : (int) place.bits(inputs))
            .repeat(REPEATS[random.nextInt(REPEATS.length)]);
    InputVector longer = replaced(inputs, place, part);
    List<InputCell> lengths =
        used.stream().filter(it -> it.length() && random.nextInt(3) > 0).toList();
    return Optional.of(
        InputCell.with(
            longer,
            lengths,
            i -> lengths.get(i).encode(lengths.get(i).integer(inputs) + part.length() - 1)));
  }

  private static boolean mayGrow(InputObject object) {
    return UsedInputs.isResizable(object)
        && object.elementType().isByte()
        && object.count() < MAX_BYTES;
  }

  private static InputVector replaced(InputVector inputs, InputCell place, String part) {
    int at = Math.toIntExact(place.cell().bitOffset() / Byte.SIZE);
    StringBuilder text =
        new StringBuilder(
                new String(
                    inputs.values().get(place.object()).bytes(), StandardCharsets.ISO_8859_1))
            .replace(at, at + 1, part);
    InputVector longer = inputs.resized(place.object(), text.length());
    return InputCell.with(
        longer, InputCell.of(longer.object(place.object())).toList(), text::charAt);
  }
}
