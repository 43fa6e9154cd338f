package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Constants from code and values from runs, by their kind. */
@NullMarked
final class Seeds {
  private static final int MAX_SIZE = 400;
  private static final int MAX_LENGTH = 64;

  final List<Number> numbers = new ArrayList<>();
  final List<String> strings = new ArrayList<>();

  /** Printable characters: the small numbers, and those of short strings. */
  final List<Character> characters = new ArrayList<>();

  private final Set<Object> known = new HashSet<>();

  /** Adds a value; when there are many, it replaces an older one. */
  void add(Object value) {
    if (known.size() > 50 * MAX_SIZE) {
      known.clear();
    }
    if (!known.add(value)) {
      return;
    }
    if (value instanceof String text && text.length() <= MAX_LENGTH) {
      put(strings, text);
      if (text.length() <= 3) {
        text.chars().forEach(this::add);
      }
    }
    Numbers.of(value)
        .ifPresent(
            number -> {
              put(numbers, number);
              if (!Numbers.isFloating(number)
                  && number.longValue() >= '\t'
                  && number.longValue() <= Character.MAX_VALUE) {
                put(characters, (char) number.intValue());
              }
            });
  }

  private <T> void put(List<T> list, T value) {
    if (list.size() < MAX_SIZE) {
      list.add(value);
    } else {
      list.set(Math.floorMod(value.hashCode(), MAX_SIZE), value);
    }
  }
}
