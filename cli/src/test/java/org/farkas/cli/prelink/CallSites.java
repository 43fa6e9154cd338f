package org.farkas.cli.prelink;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.ToDoubleFunction;

/** Has each kind of call site, and lists their results. */
public record CallSites(int number, double real, boolean flag, String text) {
  public static List<Object> results() {
    CallSites one = new CallSites(7, Double.NaN, true, null);
    List<Object> results = new ArrayList<>();
    for (Object other :
        Arrays.asList(
            one,
            new CallSites(7, Double.NaN, true, null),
            new CallSites(8, Double.NaN, true, null),
            new CallSites(7, -0.0, true, null),
            new CallSites(7, Double.NaN, false, null),
            new CallSites(7, Double.NaN, true, ""),
            "text",
            3L,
            null)) {
      results.addAll(List.of(one.equals(other), Objects.hashCode(other), kind(other)));
    }
    long wide = one.plus(1L << 40);
    IntToLongFunction widened = one::plus;
    Function<Character, Object> boxed = one::plus;
    ToDoubleFunction<Integer> unboxed = List.of(4, 5)::get;
    Consumer<Long> discarded = results::add;
    BiConsumer<Integer, String> capturing = (a, b) -> results.add(a + b + wide + one.real);
    discarded.accept(widened.applyAsLong(-9));
    capturing.accept(1, "b");
    results.addAll(List.of(boxed.apply('a'), unboxed.applyAsDouble(1)));
    return results;
  }

  private long plus(long more) {
    return number + more;
  }

  private static String kind(Object value) {
    return switch (value) {
      case null -> "null";
      case CallSites it when it.flag -> "flagged";
      case Record _ -> "record";
      case CharSequence _ -> "text";
      default -> "other";
    };
  }
}
