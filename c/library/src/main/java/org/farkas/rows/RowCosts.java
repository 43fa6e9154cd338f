package org.farkas.rows;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** What some steps cost a reader, in characters. */
@NullMarked
public record RowCosts(List<Signature> signatures, Vocabulary vocabulary) {
  private static final int STEP = 16;
  private static final int FIXTURE = 6;
  private static final int LOOP = 25;
  private static final int INVENTED_STATE = 20;
  private static final int INJECTED_FAILURE = 400;
  private static final int ODDITY = 150;

  /** A row should not go on after an error. */
  private static final int EARLY_FAILURE = 40;

  private static final int NULL = 8;
  private static final int NULL_OBJECT = 16;
  private static final int ODD_NUMBER = 18;
  private static final int PADDED_INPUT = 12;
  private static final int FILE = 6;
  private static final int OTHER_BUFFER = 8;

  /** Rows whose buffers have this size can share a body. */
  static final int USUAL_BUFFER = 128;

  private static final int SAMPLE_FILE = 15;
  private static final int EDIT = 12;
  private static final int WIDTH_OF_SAMPLE_FILE = 70;
  private static final int WIDTH_OF_EDIT = 40;
  private static final int WIDTH_OF_FLAG = 20;
  private static final int DATA_AS_ITEM = 10;
  private static final int ESCAPE = 4;

  /** A shorter text is no easier to read, and shows less. */
  private static final int SHORT_TEXT = 10;

  private static final int ORDINARY_NUMBER = 300;
  private static final int LARGE_BUFFER = 4096;

  /** A longer result is cut. */
  static final int MAX_TEXT = 600;

  /** The cost of the steps and of their text. */
  int of(List<Step> steps, Probe probe) {
    return of(steps) + flaws(probe) + (int) Math.min(probe.textSize(), MAX_TEXT) / 3;
  }

  int of(Row row) {
    return of(row.steps(), row.probe());
  }

  int of(List<Step> steps) {
    int cost = steps.getFirst().quiet() ? FIXTURE : 0;
    for (Step each : own(steps)) {
      cost += STEP + distance(each) + width(each);
      for (int i = 0; i < each.arguments().size(); i++) {
        Argument argument = each.arguments().get(i);
        if (signatures.get(each.operation()).parameters().get(i).isData(argument)) {
          cost += vocabulary.rarity(argument.data());
        }
      }
    }
    return cost;
  }

  /** Some rows with the cheapest first. */
  List<Row> sorted(Collection<Row> rows) {
    return rows.stream()
        .map(it -> Map.entry(it, of(it)))
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** How far a row is from what a caller would write. */
  int distance(Row row) {
    return own(row.steps()).stream().mapToInt(this::distance).sum() + flaws(row.probe());
  }

  /** The length of the values in its own steps. */
  int width(Row row) {
    return own(row.steps()).stream().mapToInt(this::width).sum();
  }

  private static List<Step> own(List<Step> steps) {
    List<Step> calls = Steps.calls(steps);
    return calls.subList(Steps.fixtureSize(calls), calls.size());
  }

  private static int flaws(Probe probe) {
    return ODDITY * probe.oddities()
        + EARLY_FAILURE * (probe.failures() - (probe.endsInFailure() ? 1 : 0));
  }

  private int distance(Step step) {
    Signature signature = signatures.get(step.operation());
    int distance =
        (step.times() > 1 ? LOOP : 0)
            + switch (signature.use()) {
              case CALL, HELPER -> 0;
              case INVENTED -> INVENTED_STATE;
              case FAILED_ALLOCATION -> INJECTED_FAILURE;
              case FAILED_CALLBACK -> LOOP;
            };
    for (int i = 0; i < step.arguments().size(); i++) {
      Argument argument = step.arguments().get(i);
      if (argument.mode() != Argument.Mode.NULL_VALUE) {
        distance += distance(signature.parameters().get(i), argument);
      } else if (signature.use() == Signature.Use.CALL
          && signature.parameters().get(i).nullable()) {
        distance += i == 0 ? NULL_OBJECT : NULL;
      }
    }
    return distance;
  }

  int distance(Signature.Parameter parameter, Argument argument) {
    if (argument.hasSample()) {
      return SAMPLE_FILE + EDIT * argument.edits().size();
    } else if (parameter.isData(argument)) {
      return vocabulary.distance(argument.data())
          + (parameter.kind() == Signature.Kind.ITEM && !parameter.constant() ? DATA_AS_ITEM : 0)
          + (parameter.isStream() || argument.mode() == Argument.Mode.IN_FILE ? FILE : 0)
          + (argument.value() > 0 && parameter.variable() ? PADDED_INPUT : 0);
    } else if (parameter.isNumber(argument)) {
      return parameter.domain() == Signature.Domain.FLAGS
          ? 3 * Long.bitCount(argument.value())
          : parameter.domain() == Signature.Domain.CLOSED ? 0 : distance(argument.value());
    }
    int large = argument.value() > LARGE_BUFFER ? PADDED_INPUT : 0;
    return switch (parameter.kind()) {
      case REAL -> argument.isMade() ? 0 : distance(Double.longBitsToDouble(argument.value()));
      case INTEGERS ->
          large + Elements.of(parameter, argument).stream().mapToInt(it -> distance(it) / 2).sum();
      case REALS ->
          large
              + Elements.of(parameter, argument).stream()
                  .mapToInt(it -> distance(Double.longBitsToDouble(it)))
                  .sum();
      case DATA ->
          argument.isMade()
                  || argument.value() == USUAL_BUFFER
                  || !parameter.variable()
                  || parameter.isStream()
              ? 0
              : large + OTHER_BUFFER;
      case NUMBER, ITEM, OBJECT, DERIVED, OTHER -> 0;
    };
  }

  /** Zero and one hide many mistakes. */
  int distance(long number) {
    if (number >= -1 && number <= ORDINARY_NUMBER) {
      return number <= 1 ? 1 : 0;
    }
    boolean isRound = number % 1000 == 0 || Long.bitCount(number) == 1;
    if (Math.abs((double) number) <= ORDINARY_NUMBER || vocabulary.isNearKnown(number)) {
      return 3;
    }
    return isRound && number > 0 && number <= Integer.MAX_VALUE ? 5 : ODD_NUMBER;
  }

  int distance(double real) {
    return Math.abs(real) <= LARGE_BUFFER && Math.rint(real * 100) / 100 == real
        ? (real == 0 ? 1 : 0)
        : ODD_NUMBER;
  }

  private int width(Step step) {
    int width = 0;
    for (int i = 0; i < step.arguments().size(); i++) {
      Signature.Parameter parameter = signatures.get(step.operation()).parameters().get(i);
      Argument argument = step.arguments().get(i);
      if (argument.hasSample()) {
        width += WIDTH_OF_SAMPLE_FILE + WIDTH_OF_EDIT * argument.edits().size();
      } else if (parameter.isData(argument)) {
        int size = argument.data().chars().map(it -> Vocabulary.isPrintable(it) ? 1 : ESCAPE).sum();
        width += Math.max(size, SHORT_TEXT);
      } else if (!argument.bytes().isEmpty()) {
        width += ESCAPE * Elements.of(parameter, argument).size();
      } else if (parameter.domain() == Signature.Domain.FLAGS && parameter.isNumber(argument)) {
        width += WIDTH_OF_FLAG * Long.bitCount(argument.value());
      } else if (argument.value() != 0 && parameter.kind() != Signature.Kind.DERIVED) {
        width++;
      }
    }
    return width;
  }
}
