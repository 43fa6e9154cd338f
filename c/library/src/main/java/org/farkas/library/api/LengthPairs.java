package org.farkas.library.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.farkas.exec.library.BufferLengths;
import org.farkas.exec.library.LengthNames;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** Pairs the buffers of a call with their lengths. The search learns further pairs from faults. */
@NullMarked
final class LengthPairs {
  private static final Pattern END = Pattern.compile("(?i).*(end|last|limit|stop)");

  private static final Pattern PLURAL = Pattern.compile("(?i).*([^su]s|v|array|arr|table|vec)");
  private static final Pattern COUNT = Pattern.compile("(?i).*(argc|count|cnt|num|nmemb).*|ac|n");

  private LengthPairs() {}

  /**
   * A length that names its buffer comes first, then one that follows it, and then any other.
   *
   * @param isPlain whether a pool type is a structure that callers fill
   */
  static List<ApiParameter> of(
      List<ApiParameter> parameters, boolean areMembers, IntPredicate isPlain) {
    List<ApiParameter> all = new ArrayList<>(parameters);
    for (int i = 1; i < all.size(); i++) {
      ApiParameter each = all.get(i);
      if (each.role() == Role.DATA
          && (all.get(i - 1).role() == Role.DATA || (!areMembers && isCursor(all.get(i - 1))))
          && each.mayBeNull()
          && all.get(i - 1).mayBeNull()
          && each.type() == all.get(i - 1).type()
          && each.isConstant() == all.get(i - 1).isConstant()
          && isEndOf(all.get(i - 1).name(), each.name())) {
        all.set(i, each.pairedWith(i - 1, Role.END));
        all.set(i - 1, all.get(i - 1).pairedWith(i, all.get(i - 1).role()));
      }
    }
    pair(
        all,
        (buffer, length) ->
            (!areMembers || Math.abs(buffer - length) == 1)
                && names(all.get(length), all.get(buffer)));
    pair(
        all,
        (buffer, length) ->
            length == buffer + 1
                && isLengthAfter(all.get(buffer), all.get(length), areMembers)
                && !(buffer > 0
                    && length + 1 < all.size()
                    && isUnpairedData(all.get(buffer - 1))
                    && isLength(all.get(length + 1))));
    // In (options, argc, argv), the count belongs to the array of pointers.
    for (Role role : List.of(Role.VARIABLE, Role.OBJECT)) {
      pair(
          all,
          (array, count) ->
              all.get(array).role() == role
                  && Math.abs(array - count) == 1
                  && counts(all.get(count), all.get(array), isPlain));
    }
    if (!areMembers) {
      pair(
          all,
          (buffer, length) ->
              isUnpairedData(all.get(buffer))
                  && all.get(length).role() == Role.NUMBER
                  && BufferLengths.isSize(all.get(length).name())
                  && !all.get(buffer).name().matches("(?i).*(name|path).*"));
    }
    return all;
  }

  /** A structure or pointer is the first of an array if its name says so. */
  private static boolean counts(ApiParameter count, ApiParameter array, IntPredicate isPlain) {
    boolean hasElements =
        array.cpp().isEmpty()
            && array.mayBeNull()
            && (array.role() == Role.VARIABLE
                || (array.role() == Role.OBJECT && isPlain.test(array.type())));
    return hasElements
        && count.role() == Role.NUMBER
        && (isNumberOf(count, array)
            || (isPlural(array)
                && (COUNT.matcher(count.name()).matches()
                    || BufferLengths.belong(array.name(), count.name(), false))));
  }

  static boolean isPlural(ApiParameter parameter) {
    return PLURAL.matcher(parameter.name()).matches();
  }

  /** As in {@code nmatch} and {@code pmatch}, or {@code n_points} and {@code points}. */
  private static boolean isNumberOf(ApiParameter count, ApiParameter array) {
    return count.role() == Role.NUMBER
        && count.name().matches("n_?\\w{3,}")
        && array
            .name()
            .matches("(?i)(p_?)?" + Pattern.quote(count.name().replaceFirst("n_?", "")) + "s?");
  }

  /** A parser moves such a pointer through its input. */
  private static boolean isCursor(ApiParameter parameter) {
    return parameter.role() == Role.VARIABLE && parameter.isConstant() && parameter.cpp().isEmpty();
  }

  private static boolean isEndOf(String start, String end) {
    return END.matcher(end).matches()
        || (start.matches("(begin|start).+")
            && end.equals(start.replaceFirst("begin|start", "end")));
  }

  private static boolean isUnpairedData(ApiParameter parameter) {
    return parameter.role() == Role.DATA && parameter.partner() < 0;
  }

  private static boolean names(ApiParameter length, ApiParameter buffer) {
    String stem =
        buffer.name().toLowerCase(Locale.ROOT).replaceFirst("(?<=..)_?(buffer|buf|ptr|s)$", "");
    return stem.length() > 1
        && length.name().toLowerCase(Locale.ROOT).contains(stem)
        && buffer.role() != Role.OBJECT
        && buffer.role() != Role.VARIABLE;
  }

  private static boolean isLengthAfter(
      ApiParameter buffer, ApiParameter length, boolean areMembers) {
    if (buffer.role() == Role.VARIABLE) {
      return false;
    } else if (areMembers && buffer.role() == Role.DATA && haveEqualEnds(buffer, length)) {
      return true;
    } else if (buffer.role() == Role.OBJECT) {
      return areMembers && BufferLengths.belong(buffer.name(), length.name(), false);
    }
    return (buffer.role() != Role.CELL || length.role() == Role.NUMBER)
        && (isUnnamed(length)
            || BufferLengths.belong(
                buffer.name(),
                length.name(),
                !areMembers && !buffer.name().matches("(?i).*(name|path).*")));
  }

  /** As in {@code next_in} and {@code avail_in}. */
  private static boolean haveEqualEnds(ApiParameter one, ApiParameter other) {
    int end = one.name().lastIndexOf('_');
    return end > 0 && other.name().endsWith(one.name().substring(end));
  }

  private static boolean isUnnamed(ApiParameter parameter) {
    return Character.isDigit(parameter.name().charAt(0));
  }

  private static boolean isLength(ApiParameter parameter) {
    return parameter.partner() < 0
        && (parameter.role() == Role.NUMBER || parameter.role() == Role.CELL)
        && parameter.pointee() instanceof CType.Int type
        && !type.isBool()
        && (isUnnamed(parameter)
            ? type.spelling().matches("(?i).*size.*")
            : LengthNames.isLength(parameter.name()) || parameter.name().matches("argc|ac"));
  }

  private static void pair(List<ApiParameter> all, BiPredicate<Integer, Integer> belong) {
    for (int at = 0; at < all.size(); at++) {
      for (int length = 0; length < all.size(); length++) {
        ApiParameter buffer = all.get(at);
        ApiParameter number = all.get(length);
        if (Set.of(Role.DATA, Role.ANY, Role.CELL, Role.OBJECT, Role.VARIABLE)
                .contains(buffer.role())
            && buffer.partner() < 0
            && (buffer.mayBeNull() || (buffer.cpp().isEmpty() && !buffer.isEmbeddedArray()))
            && !isLength(buffer)
            && (isLength(number) || isNumberOf(number, buffer))
            && belong.test(at, length)) {
          all.set(
              at,
              buffer.pairedWith(
                  length,
                  buffer.role() == Role.OBJECT || buffer.role() == Role.VARIABLE
                      ? buffer.role()
                      : Role.DATA));
          all.set(
              length, number.pairedWith(at, number.role() == Role.CELL ? Role.CELL : Role.LENGTH));
        }
      }
    }
  }
}
