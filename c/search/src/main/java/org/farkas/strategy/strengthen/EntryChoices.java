package org.farkas.strategy.strengthen;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.farkas.search.shrink.EntryParameters;
import org.farkas.search.shrink.InputCell;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.calls.InputRole;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/** The numbers that one test uses, and may get others for; see {@link EntryParameters}. */
@NullMarked
final class EntryChoices {
  /** It is odd, like those that follow, so that truth values become true. */
  private static final int FIRST_ARGUMENT = 3;

  private final InputVector inputs;
  private final EntryParameters parameters;

  EntryChoices(SourceModel source, InputVector inputs) {
    this.inputs = inputs;
    this.parameters = new EntryParameters(source, inputs);
  }

  /** The values that a used selector can take; empty for any other number. */
  List<Long> of(InputCell cell) {
    return parameters.choices(cell.object());
  }

  /** Whether a cell tells a C++ entry which calls to make, unlike a user's {@code uint8_t}. */
  boolean steers(InputCell cell) {
    return parameters.isEntry() && parameters.role(cell) != InputRole.VALUE;
  }

  /** Whether a value there is mostly overwritten or ignored. */
  boolean belongsToOutput(InputCell cell) {
    return parameters.belongsToOutput(cell.object());
  }

  /** The cells without those of unused parameters, the most important first. */
  List<InputCell> relevant(List<InputCell> cells) {
    if (!parameters.isEntry()) {
      Set<Integer> idle = PreparedInputs.withoutValue(inputs);
      return cells.stream().filter(cell -> !idle.contains(cell.object())).toList();
    }
    return cells.stream()
        .filter(this::isUsed)
        .sorted(Comparator.comparingInt(cell -> rank(cell.object())))
        .toList();
  }

  private boolean isUsed(InputCell cell) {
    return parameters.used().contains(cell.object())
        || !(inputs.object(cell.object()).origin() instanceof InputObject.Parameter);
  }

  private int rank(int object) {
    List<Integer> used = parameters.used();
    return used.contains(object) ? used.indexOf(object) : used.size();
  }

  /** The inputs with numbers other than zero in the calls that earlier inputs did not choose. */
  InputVector withArgumentsSince(EntryChoices earlier) {
    InputVector result = inputs;
    int next = FIRST_ARGUMENT;
    for (int id : parameters.used()) {
      boolean fixed =
          !parameters.choices(id).isEmpty()
              || inputs.object(id).elementType() instanceof CType.Record;
      for (ScalarCell scalar : fixed ? List.<ScalarCell>of() : ScalarCell.of(inputs.object(id))) {
        InputCell cell = new InputCell(id, scalar);
        if (UsedInputs.isNumber(scalar.type())
            && isUsed(cell)
            && !earlier.isUsed(cell)
            && scalar.bitWidth() <= Long.SIZE
            && cell.bits(inputs) == 0) {
          result = cell.with(result, cell.encode(next));
          next += 2;
        }
      }
    }
    return result;
  }
}
