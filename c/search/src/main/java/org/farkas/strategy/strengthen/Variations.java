package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.search.UnitTask;
import org.farkas.search.random.ProgramConstants;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.search.shrink.PlainValues;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** Random changes of the used inputs of a test, to values that are easy to read. */
@NullMarked
final class Variations {
  private static final long[] PATTERNS = {
    -1,
    -3,
    -100,
    16,
    100,
    127,
    128,
    0xa5,
    255,
    256,
    1_000,
    0x1234,
    0x8001,
    0xffff,
    100_000,
    0x12345678,
    0x1234_5678_9abcL
  };
  private static final double[] REALS = {0, 0.25, 0.5, -0.5, 0.001, 0.9, 1, -1, 1.5, 2.5, 90, -7.5};
  private static final String CHARACTERS = "azAZ09 _-./:\n";
  private static final int MAX_ROOM = 64;
  private static final int SELECTOR_CHOICES = 6;

  /**
   * Other inputs.
   *
   * @param only the changed number, if nothing else differs
   */
  record Variation(InputVector inputs, Optional<InputCell> only) {}

  private final UsedInputs used;
  private final PlainValues plain;
  private final SplittableRandom random;
  private final List<Long> integers = new ArrayList<>();
  private final List<Double> reals;
  private final long[] limits;

  Variations(UsedInputs used, UnitTask task, SplittableRandom random) {
    this.used = used;
    this.plain = new PlainValues(task.options());
    this.random = random;
    ProgramConstants constants = ProgramConstants.of(task.module(), task.functions());
    constants
        .integers()
        .forEach((width, all) -> all.forEach(bits -> integers.add(bits << -width >> -width)));
    this.reals = constants.reals();
    this.limits =
        integers.stream()
            .flatMapToLong(each -> LongStream.of(each - 1, each, each + 1))
            .distinct()
            .toArray();
  }

  /** The program's constants and their neighbours on one side of a value, the nearest first. */
  long[] limitsBeyond(InputCell cell, long value, int sign) {
    return Arrays.stream(limits)
        .map(each -> sign * each)
        .filter(each -> each > sign * value)
        .sorted()
        .map(each -> sign * each)
        .filter(
            each ->
                cell.cell().signed()
                    ? each << -cell.cell().valueBits() >> -cell.cell().valueBits() == each
                    : each >= 0 && cell.encode(each) == each)
        .toArray();
  }

  /** Changes many numbers at once: most become those of other inputs. */
  InputVector crossed(InputVector parent, List<InputCell> cells, InputVector other) {
    double share = random.nextDouble(0.1, 0.9);
    List<InputCell> some = cells.stream().filter(_ -> random.nextDouble() < share).toList();
    return InputCell.with(
        parent,
        some,
        i ->
            some.get(i).isAlike(parent, other) && random.nextInt(4) > 0
                ? some.get(i).bits(other)
                : value(some.get(i), parent, cells, other));
  }

  /** Changes one input as a rule, and sometimes several. */
  Variation of(MutantRuns.Original test, List<InputCell> cells, InputVector other) {
    InputVector inputs = test.planned();
    List<InputCell> changed = new ArrayList<>();
    int steps = 0;
    do {
      steps++;
      int kind = random.nextInt(12);
      if (kind == 0 || cells.isEmpty()) {
        inputs = redirected(inputs, used.pointers(test));
      } else if (kind == 1) {
        inputs = UsedInputs.grown(inputs, random.nextInt(4) == 0 ? MAX_ROOM : 8);
      }
      if (kind > 0 && !cells.isEmpty()) {
        // Parameters come first, and matter most.
        int among = random.nextBoolean() ? cells.size() : 1 + random.nextInt(cells.size());
        InputCell cell = cells.get(random.nextInt(among));
        long bits = value(cell, inputs, cells, other);
        if (plain.allowed(cell.cell(), bits)) {
          inputs = cell.with(inputs, bits);
          changed.add(cell);
        }
      }
    } while (random.nextInt(5) < 2);
    EntryChoices before = used.choices(test.planned());
    if (changed.stream().anyMatch(before::steers)) {
      return new Variation(used.choices(inputs).withArgumentsSince(before), Optional.empty());
    }
    return new Variation(inputs, steps == 1 ? changed.stream().findFirst() : Optional.empty());
  }

  private InputVector redirected(InputVector inputs, List<InputPointer> pointers) {
    if (pointers.isEmpty()) {
      return inputs;
    }
    InputPointer pointer = any(pointers);
    // Later choices share memory with other inputs, which a reader does not expect.
    PointerTarget target = pointer.slot().choices().get(random.nextInt(2));
    return target instanceof PointerTarget.Beyond ? inputs : pointer.with(inputs, target);
  }

  private long value(InputCell cell, InputVector inputs, List<InputCell> cells, InputVector other) {
    if (cell.truth()) {
      return cell.bits(inputs) ^ 1;
    }
    if (!cell.enumerators().isEmpty()) {
      return cell.encode(any(cell.enumerators()));
    }
    EntryChoices entry = used.choices(inputs);
    if (entry.steers(cell)) {
      List<Long> choices = entry.of(cell);
      return choices.isEmpty() ? random.nextInt(SELECTOR_CHOICES) : any(choices);
    }
    int kind = random.nextInt(10);
    if (kind == 0 && cell.isAlike(inputs, other)) {
      return cell.bits(other);
    }
    return cell.floating()
        ? cell.encode(real(kind, cell, inputs, cells))
        : cell.encode(integer(kind, cell, inputs, cells));
  }

  /** Whether a number is short, printable, or one of the patterns. */
  static boolean isReadable(InputCell cell, InputVector inputs) {
    long value = cell.integer(inputs);
    if (cell.floating()) {
      double real = cell.real(inputs);
      return real == 0 || (Math.abs(real) < 1e6 && Math.abs(real) > 1e-4 && real * 1024 % 1 == 0);
    }
    return cell.character()
        ? value == 0 || value == '\n' || (value >= ' ' && value <= '~')
        : Math.abs(value) < 20
            || !cell.enumerators().isEmpty()
            || Arrays.stream(PATTERNS).anyMatch(each -> each == value);
  }

  /** Values to try in place of one that is hard to read. */
  static double[] readableValues(InputCell cell, InputVector inputs) {
    double real = cell.real(inputs);
    if (cell.floating()) {
      return new double[] {Math.rint(real), Math.rint(real * 100) / 100, 2.5, -2.5, 0.25, 1000};
    }
    return cell.character() ? new double[] {'a', 'A', '1', ' '} : new double[] {2, 1, -1, 100};
  }

  private long integer(int kind, InputCell cell, InputVector inputs, List<InputCell> cells) {
    int step = random.nextInt(-1, 2);
    return switch (kind) {
      case 0, 1 -> cell.integer(inputs) + (random.nextBoolean() ? 1 : -1);
      case 2, 3, 4 -> (integers.isEmpty() ? 0 : any(integers)) + step;
      case 5 -> any(cells).integer(inputs) + step;
      case 6, 7 ->
          cell.character()
              ? CHARACTERS.charAt(random.nextInt(CHARACTERS.length()))
              : PATTERNS[random.nextInt(PATTERNS.length)];
      default -> cell.character() ? 0 : random.nextInt(random.nextBoolean() ? 4 : 20);
    };
  }

  private double real(int kind, InputCell cell, InputVector inputs, List<InputCell> cells) {
    double constant = reals.isEmpty() ? 0 : any(reals);
    return switch (kind) {
      case 0, 1 -> cell.real(inputs) * (random.nextBoolean() ? 2 : -1);
      case 2, 3 -> random.nextInt(4) == 0 ? -constant : constant;
      case 4 -> Math.rint(constant * random.nextInt(2, 8)) / 4;
      case 5 -> any(cells).real(inputs);
      case 6 -> (double) PATTERNS[random.nextInt(PATTERNS.length - 2)];
      default -> REALS[random.nextInt(REALS.length)];
    };
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
