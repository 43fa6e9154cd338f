package org.farkas.source.constants;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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

  private final List<Map<BigInteger, List<ConstantUse>>> byDistance = new ArrayList<>();
  private final Set<Role> roles = EnumSet.noneOf(Role.class);

  private final Map<BigInteger, Optional<String>> spelled = new ConcurrentHashMap<>();

  /** The values of the flags, the widest first. */
  private final List<BigInteger> flags;

  /** The constants of the slot itself come first, then those one copy away, and so on. */
  SlotNames(List<List<ConstantUse>> byDistance) {
    for (List<ConstantUse> uses : byDistance) {
      this.byDistance.add(uses.stream().collect(Collectors.groupingBy(ConstantUse::value)));
      uses.forEach(use -> roles.add(use.role()));
    }
    this.flags =
        byDistance.stream()
            .flatMap(List::stream)
            .filter(SlotNames::isFlag)
            .map(ConstantUse::value)
            .distinct()
            .sorted(Comparator.comparingInt(BigInteger::bitCount).reversed())
            .toList();
  }

  /** The value as {@code -EINVAL}, {@code MAX + 1} or {@code READ | WRITE}. */
  public Optional<String> spell(BigInteger value) {
    return roles.isEmpty() ? Optional.empty() : spelled.computeIfAbsent(value, this::find);
  }

  private Optional<String> find(BigInteger value) {
    boolean accident = has(Role.COMPUTED) && value.signum() >= 0 && value.compareTo(SMALL) < 0;
    return nearest(List.of(value), use -> namesValue(use, accident))
        .map(ConstantUse::text)
        .or(() -> flags(value))
        .or(() -> besideLimit(value));
  }

  /** Whether the source uses a constant of this value with the slot. */
  public boolean has(BigInteger value) {
    return byDistance.stream().anyMatch(uses -> uses.containsKey(value));
  }

  /** Whether the source stores characters in the slot, or compares it with some. */
  public boolean holdsCharacters() {
    return has(Role.CHARACTER);
  }

  private boolean has(Role role) {
    return roles.contains(role);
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
  private Optional<ConstantUse> nearest(List<BigInteger> values, Predicate<ConstantUse> fits) {
    return byDistance.stream()
        .map(
            uses ->
                values.stream()
                    .flatMap(value -> uses.getOrDefault(value, List.of()).stream())
                    .filter(fits)
                    .toList())
        .filter(uses -> !uses.isEmpty())
        .findFirst()
        .filter(uses -> uses.stream().map(ConstantUse::text).distinct().count() == 1)
        .map(List::getFirst)
        .filter(use -> !use.name().isEmpty());
  }

  /** Neighbours of tiny limits read better as numbers, and those of huge ones may overflow. */
  private Optional<String> besideLimit(BigInteger value) {
    if (has(value)) {
      return Optional.empty();
    }
    return nearest(
            List.of(value.subtract(BigInteger.ONE), value.add(BigInteger.ONE)),
            use ->
                use.role() == Role.LIMIT
                    && use.value().abs().compareTo(BigInteger.TWO) > 0
                    && value.abs().bitLength() < Integer.SIZE - 1)
        .map(limit -> limit.text() + (value.compareTo(limit.value()) > 0 ? " + 1" : " - 1"));
  }

  private Optional<String> flags(BigInteger value) {
    List<ConstantUse> parts = new ArrayList<>();
    BigInteger rest = value;
    for (BigInteger bits : flags) {
      Optional<ConstantUse> flag = nearest(List.of(bits), SlotNames::isFlag);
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
