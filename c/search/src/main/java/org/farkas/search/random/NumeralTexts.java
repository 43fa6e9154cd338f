package org.farkas.search.random;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.farkas.search.Candidate;
import org.farkas.search.UnitTask;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeGuess;

/**
 * Inputs whose texts leave room for other numbers: leading zeros stand before each numeral, so that
 * the same path through a conversion reads small and large values. The texts are random ones that
 * fit the program's formats, or those of earlier tests.
 */
final class NumeralTexts {
  private static final Pattern DIGITS = Pattern.compile("[0-9]+");

  /** Of numerals, in digits. */
  private static final int[] WIDTHS = {5, 5, 7, 11};

  private final SeedVectors seeds;
  private final TextSeeds fresh;
  private final SplittableRandom random;

  NumeralTexts(UnitTask task) {
    seeds = SeedVectors.of(task, ShapeGuess.ROOMY.withSharing(false), task.seed() + 2);
    random = new SplittableRandom(task.seed());
    Set<String> functions = SeedVectors.usersFunctions(task);
    fresh =
        TextSeeds.of(
            task.module(), functions, ProgramConstants.of(task.module(), functions), random);
  }

  /** The next inputs; empty if they happen to hold no numeral. */
  Optional<InputVector> next(List<Candidate> found) {
    Map<String, String> earlier =
        found.isEmpty() || random.nextBoolean()
            ? Map.of()
            : texts(found.get(random.nextInt(found.size())).inputs());
    InputVector inputs = seeds.next();
    int width = WIDTHS[random.nextInt(WIDTHS.length)];
    boolean numerals = false;
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      if (isText(object)) {
        String text =
            earlier.containsKey(object.name()) && random.nextInt(4) > 0
                ? padded(earlier.get(object.name()), width)
                : fresh.numerals(width);
        if (object.holdsInput() && random.nextBoolean()) {
          text = (text.stripTrailing() + "\n").repeat(2 + random.nextInt(4)); // for loops that read
        }
        numerals |= DIGITS.matcher(text).find();

        inputs = inputs.with(object, value(object, text));
      }
    }
    return numerals ? Optional.of(inputs) : Optional.empty();
  }

  private static String padded(String text, int width) {
    return DIGITS
        .matcher(text)
        .replaceAll(
            digits -> "0".repeat(Math.max(0, width - digits.group().length())) + digits.group());
  }

  private static boolean isText(InputObject object) {
    return object.terminated() && (object.holdsInput() || object.elementType().sizeBytes() == 1);
  }

  private static Map<String, String> texts(InputVector inputs) {
    Map<String, String> texts = new HashMap<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      if (isText(inputs.object(id))) {
        texts.put(inputs.object(id).name(), text(inputs, id));
      }
    }
    return texts;
  }

  private static String text(InputVector inputs, int id) {
    byte[] bytes =
        inputs.object(id).holdsInput() ? inputs.characters(id) : inputs.values().get(id).bytes();
    return new String(bytes, StandardCharsets.ISO_8859_1).split("\0", 2)[0];
  }

  /** As much of a text as there is room for before the object's end. */
  private static ObjectValue value(InputObject object, String text) {
    byte[] bytes = new byte[Math.toIntExact(object.sizeBytes())];
    List<ScalarCell> cells = ScalarCell.of(object);
    for (int i = 0; i < Math.min(text.length(), cells.size() - 1); i++) {
      cells
          .get(i)
          .put(bytes, text.charAt(i) | (object.holdsInput() ? CType.IntKind.INPUT_CHARACTER : 0));
    }
    return new ObjectValue(bytes, new TreeMap<>());
  }
}
