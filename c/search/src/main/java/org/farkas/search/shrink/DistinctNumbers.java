package org.farkas.search.shrink;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.farkas.base.reduce.Reducer;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Gives cells small values that differ from each other, as far as a predicate allows. */
@NullMarked
public final class DistinctNumbers {
  /** None is the sum, the product or the double of its neighbours. */
  private static final long[] NUMBERS = {3, 7, 5, 13, 9, 19, 6, 17, 14, 11, 23, 29, 21, 31, 37, 26};

  private static final long[] SECOND_CHOICES = {2, 3, 1};

  /**
   * A byte that a stub writes is often a register, whose upper bits matter as much as the lower.
   */
  private static final long HIGH_BITS = 0xb0;

  /**
   * Cells that get the same value.
   *
   * @param number tells the groups of one test apart, from 0
   */
  public record Group(List<InputCell> cells, int number) {}

  private final PlainValues plain;
  private final Predicate<InputVector> holds;
  private InputVector best;

  private DistinctNumbers(InputVector start, PlainValues plain, Predicate<InputVector> holds) {
    this.best = start;
    this.plain = plain;
    this.holds = holds;
  }

  /** Tries all groups at once, and else each half by itself. */
  public static InputVector of(
      InputVector inputs, List<Group> groups, PlainValues plain, Predicate<InputVector> holds) {
    DistinctNumbers numbers = new DistinctNumbers(inputs, plain, holds);
    Reducer.inHalves(groups, numbers::assign);
    return numbers.best;
  }

  private boolean assign(List<Group> groups) {
    InputVector all = best;
    for (Group group : groups) {
      all = with(all, group, first(group));
    }
    return attempt(all) || (groups.size() == 1 && assignSecondChoice(groups.getFirst()));
  }

  private boolean assignSecondChoice(Group group) {
    InputCell cell = group.cells().getFirst();
    if (!cell.character() && cell.enumerators().isEmpty()) {
      double now = cell.real(best);
      for (long value : SECOND_CHOICES) {
        double next = cell.floating() && value == 1 ? 0.25 : now < 0 ? -value : value;
        if (next != now && attempt(with(best, group, cell.encode(next)))) {
          return true;
        }
      }
    }
    return false;
  }

  private long first(Group group) {
    InputCell cell = group.cells().getFirst();
    int index = group.number();
    List<Long> named = cell.enumerators().stream().filter(value -> value != 0).toList();
    if (!cell.enumerators().isEmpty()) {
      return named.isEmpty() ? 0 : cell.encode(named.get(index % named.size()));
    }
    if (cell.character()) {
      return 'a' + cell.cell().bitOffset() / Byte.SIZE % 26;
    }
    if (cell.cell().valueBits() == Byte.SIZE
        && best.object(cell.object()).origin() instanceof InputObject.StubOutput) {
      return cell.encode(HIGH_BITS + NUMBERS[index % NUMBERS.length]);
    }
    if (cell.cell().path().toLowerCase(Locale.ROOT).contains("align")) {
      return cell.encode(Long.BYTES);
    }
    double value = NUMBERS[index % NUMBERS.length] + 40L * (index / NUMBERS.length);
    value = cell.real(best) < 0 ? -value : value;
    return cell.encode(cell.floating() ? value / 2 : value);
  }

  private InputVector with(InputVector inputs, Group group, long bits) {
    InputVector result = inputs;
    for (InputCell cell : group.cells()) {
      result = plain.allowed(cell.cell(), bits) ? cell.with(result, bits) : result;
    }
    return result;
  }

  private boolean attempt(InputVector candidate) {
    boolean better = !candidate.equals(best) && holds.test(candidate);
    best = better ? candidate : best;
    return better;
  }
}
