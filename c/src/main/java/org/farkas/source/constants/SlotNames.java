package org.farkas.source.constants;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.source.constants.ConstantUse.Role;
import org.jspecify.annotations.NullMarked;

/**
 * Spells the values of one slot. Where two names fit, or one may fit by accident, it gives none.
 */
@NullMarked
public final class SlotNames {
  /** Counts and sums below this often equal a status code by accident. */
  private static final BigInteger SMALL = BigInteger.valueOf(16);

  private static final int MAX_FLAGS = 4;

  private final List<List<ConstantUse>> byDistance;
  private final List<ConstantUse> all;

  /** The constants of the slot itself come first, then those one copy away, and so on. */
  SlotNames(List<List<ConstantUse>> byDistance) {
    this.byDistance = byDistance;
    this.all = byDistance.stream().flatMap(List::stream).distinct().toList();
  }

  /** The value as {@code -EINVAL}, {@code MAX + 1} or {@code READ | WRITE}. */
  public Optional<String> spell(BigInteger value) {
    boolean accident = has(Role.COMPUTED) && value.signum() >= 0 && value.compareTo(SMALL) < 0;
    return nearest(use -> use.value().equals(value) && namesValue(use, accident))
        .map(ConstantUse::text)
        .or(() -> flags(value))
        .or(() -> besideLimit(value));
  }

  /** Whether the source stores characters in the slot, or compares it with some. */
  public boolean holdsCharacters() {
    return has(Role.CHARACTER);
  }

  private boolean has(Role role) {
    return all.stream().anyMatch(use -> use.role() == role);
  }

  /** A plain number competes with the names, unless it is only a limit, as in {@code rc < 0}. */
  private static boolean namesValue(ConstantUse use, boolean accident) {
    return switch (use.role()) {
      case STORED -> !accident || use.name().isEmpty();
      case COMPARED -> true;
      case LIMIT -> !use.name().isEmpty();
      case SET_FLAG, TESTED_FLAG, CHARACTER, COMPUTED -> false;
    };
  }

  /** The nearest constant that fits, if it has a name and no other one as near has another. */
  private Optional<ConstantUse> nearest(Predicate<ConstantUse> fits) {
    return byDistance.stream()
        .map(uses -> uses.stream().filter(fits).toList())
        .filter(uses -> !uses.isEmpty())
        .findFirst()
        .filter(uses -> uses.stream().map(ConstantUse::text).distinct().count() == 1)
        .map(List::getFirst)
        .filter(use -> !use.name().isEmpty());
  }

  /** Neighbours of tiny limits read better as numbers, and those of huge ones may overflow. */
  private Optional<String> besideLimit(BigInteger value) {
    if (all.stream().anyMatch(use -> use.value().equals(value))) {
      return Optional.empty();
    }
    return nearest(
            use ->
                use.role() == Role.LIMIT
                    && use.value().subtract(value).abs().equals(BigInteger.ONE)
                    && use.value().abs().compareTo(BigInteger.TWO) > 0
                    && value.abs().bitLength() < Integer.SIZE - 1)
        .map(limit -> limit.text() + (value.compareTo(limit.value()) > 0 ? " + 1" : " - 1"));
  }

  private Optional<String> flags(BigInteger value) {
    List<ConstantUse> parts = new ArrayList<>();
    BigInteger rest = value;
    List<BigInteger> widestFirst =
        all.stream()
            .filter(SlotNames::isFlag)
            .map(ConstantUse::value)
            .distinct()
            .sorted(Comparator.comparingInt(BigInteger::bitCount).reversed())
            .toList();
    for (BigInteger bits : widestFirst) {
      Optional<ConstantUse> flag = nearest(use -> isFlag(use) && use.value().equals(bits));
      if (flag.isPresent() && rest.and(bits).equals(bits)) {
        parts.add(flag.get());
        rest = rest.andNot(bits);
      }
    }
    if (parts.isEmpty() || parts.size() > MAX_FLAGS || value.signum() < 0 || rest.bitCount() > 1) {
      return Optional.empty();
    }
    String named =
        parts.stream()
            .sorted(Comparator.comparing(ConstantUse::value))
            .map(ConstantUse::text)
            .collect(Collectors.joining(" | "));
    return Optional.of(rest.signum() == 0 ? named : named + " | 0x" + rest.toString(16));
  }

  /** A tested constant of several bits is a mask, not a value. */
  private static boolean isFlag(ConstantUse use) {
    return !use.name().isEmpty()
        && use.value().signum() > 0
        && (use.role() == Role.SET_FLAG
            || (use.role() == Role.TESTED_FLAG && use.value().bitCount() == 1));
  }
}
