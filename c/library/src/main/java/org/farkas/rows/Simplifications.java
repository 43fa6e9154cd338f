package org.farkas.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/**
 * The simpler forms of some steps, with the boldest ones first. A fixture stays as it is.
 *
 * @param least whether texts become as short as possible, as in the report of a fault
 */
@NullMarked
record Simplifications(RowCosts costs, boolean least) {
  private static final long[] USUAL_NUMBERS = {
    1, 0, 2, 8, 16, 64, 100, 256, 1000, 4096, -1, 100_000
  };
  private static final double[] USUAL_REALS = {1, 0, -1, 0.5, 100, 1000};
  private static final long[] USUAL_CAPACITIES = {0, RowCosts.USUAL_BUFFER, 16, 64, 1024};

  /** Each supplier makes one form, so that only the tried ones cost time. */
  List<Supplier<List<Step>>> of(List<Step> steps) {
    List<Supplier<List<Step>>> all = new ArrayList<>();
    List<Step> own = Steps.calls(steps).stream().filter(it -> !it.quiet()).toList().reversed();
    for (Step step : own) {
      all.add(() -> Steps.without(steps, step.id()));
      IntStream.of(1, 2, 3, 4, step.times() / 2, step.times() * 3 / 4, step.times() - 1)
          .filter(it -> it > 0 && it < step.times())
          .distinct()
          .forEach(it -> all.add(() -> Steps.with(steps, step.repeated(it))));
    }
    for (Step step : own) {
      Signature signature = costs.signatures().get(step.operation());
      for (int i = 0; i < step.arguments().size(); i++) {
        int position = i;
        Argument given = step.arguments().get(i);
        if (signature.parameters().get(i).isData(given) && given.value() == 0) {
          all.add(() -> withWord(steps, given, word(step.id() + position)));
        }
        for (Supplier<Argument> each : of(signature, i, given)) {
          all.add(() -> Steps.with(steps, step.with(position, each.get())));
        }
      }
    }
    return all;
  }

  private String word(int number) {
    return least ? "a" : Vocabulary.PLAIN_WORDS.get(number % Vocabulary.PLAIN_WORDS.size());
  }

  /** A text whose characters do not matter becomes a word, in all places that have it. */
  private static List<Step> withWord(List<Step> steps, Argument old, String word) {
    if (Vocabulary.PLAIN_WORDS.contains(old.data())) {
      return steps;
    }
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      Step changed = step;
      for (int i = 0; i < step.arguments().size() && !step.quiet(); i++) {
        boolean isSame =
            step.arguments().get(i).equals(old) && (old.hasSample() || !old.bytes().isEmpty());
        changed = isSame ? changed.with(i, old.withData(word)) : changed;
      }
      all.add(changed);
    }
    return all;
  }

  private List<Supplier<Argument>> of(Signature signature, int position, Argument given) {
    Signature.Parameter parameter = signature.parameters().get(position);
    List<Supplier<Argument>> all = new ArrayList<>();
    boolean isMember = signature.use() != Signature.Use.CALL;
    if (isMember && parameter.nullable() && given.mode() != Argument.Mode.NULL_VALUE) {
      all.add(() -> Argument.NULL);
    }
    if (parameter.kind() == Signature.Kind.ITEM && parameter.isData(given)) {
      all.add(() -> Argument.of(Argument.Mode.ITEM, position + 1));
    }
    if (parameter.isNumber(given)) {
      numbers(parameter, position, given.value(), isMember)
          .forEach(it -> all.add(() -> given.withValue(it)));
    } else if (parameter.kind() == Signature.Kind.REAL && !given.isMade()) {
      double real = Double.longBitsToDouble(given.value());
      DoubleStream.concat(
              DoubleStream.of(position + 2.5, Math.rint(real)), DoubleStream.of(USUAL_REALS))
          .filter(it -> costs.distance(it) < costs.distance(real))
          .forEach(it -> all.add(() -> given.withValue(Double.doubleToLongBits(it))));
    } else if (given.hasSample()) {
      for (int i = 0; i < given.edits().size(); i++) {
        List<Argument.Edit> fewer = without(given.edits(), i, 1);
        all.add(() -> given.withSample(given.sample(), fewer));
      }
    } else if (parameter.isData(given)) {
      addData(parameter, given, all);
    } else if (Elements.areIn(parameter, given)) {
      addElements(parameter, given, all);
    }
    if (parameter.kind() == Signature.Kind.DATA && given.mode() == Argument.Mode.VALUE) {
      LongStream.of(USUAL_CAPACITIES)
          .filter(
              it ->
                  it == RowCosts.USUAL_BUFFER
                      ? !least && given.value() > 0
                      : it < given.value() && (it > 0 || parameter.isData(given)))
          .forEach(it -> all.add(() -> given.withValue(it)));
    }
    return all;
  }

  private LongStream numbers(
      Signature.Parameter parameter, int position, long value, boolean isMember) {
    LongStream zero =
        (isMember || parameter.domain() == Signature.Domain.FLAGS) && value != 0
            ? LongStream.of(0)
            : LongStream.empty();
    LongStream others =
        switch (parameter.domain()) {
          case CLOSED -> LongStream.empty();
          case FLAGS ->
              LongStream.range(0, Long.SIZE)
                  .map(it -> value & ~(1L << it))
                  .filter(it -> it != value);
          case OPEN ->
              LongStream.concat(LongStream.of(position + 3L), LongStream.of(USUAL_NUMBERS))
                  .filter(it -> costs.distance(it) < costs.distance(value))
                  .filter(_ -> value != 0 || !isMember);
        };
    return LongStream.concat(zero, others).filter(parameter::allows);
  }

  private void addData(
      Signature.Parameter parameter, Argument given, List<Supplier<Argument>> all) {
    if (!parameter.constant() && !given.bytes().isEmpty() && given.mode() == Argument.Mode.VALUE) {
      all.add(() -> given.withData("").withValue(Math.max(given.value(), given.data().length())));
    }
    List<String> tokens = Vocabulary.tokens(given.data());
    Function<List<String>, Argument> joined = it -> given.withData(String.join("", it));
    cuts(tokens, joined, all);
    for (int i = 0; i < tokens.size(); i++) {
      int at = i;
      for (String each : plainer(tokens.get(i), i)) {
        all.add(() -> joined.apply(replaced(tokens, at, each)));
      }
    }
  }

  private List<String> plainer(String token, int position) {
    if (costs.vocabulary().distance(token) == 0 && !least) {
      return List.of();
    } else if (Vocabulary.isNumber(token)) {
      return token.length() > 1 ? List.of("7", token.substring(0, token.length() / 2)) : List.of();
    } else if (Vocabulary.isWord(token)) {
      return token.length() > 1
          ? List.of(word(position), token.substring(0, 1), token.substring(0, token.length() / 2))
          : List.of();
    }
    return Vocabulary.isPrintable(token.charAt(0)) ? List.of() : List.of("a");
  }

  private void addElements(
      Signature.Parameter parameter, Argument given, List<Supplier<Argument>> all) {
    List<Long> elements = Elements.of(parameter, given);
    Function<List<Long>, Argument> joined = it -> Elements.with(parameter, given, it);
    IntToLongFunction usual = i -> Elements.of(parameter, 1 + (2L + 5L * i) % 9);
    all.add(
        () -> joined.apply(IntStream.range(0, elements.size()).mapToLong(usual).boxed().toList()));
    cuts(elements, joined, all);
    IntStream.range(0, elements.size())
        .forEach(i -> all.add(() -> joined.apply(replaced(elements, i, usual.applyAsLong(i)))));
  }

  /** Removes ever smaller parts of a list, from its end on. */
  private static <T> void cuts(
      List<T> list, Function<List<T>, Argument> joined, List<Supplier<Argument>> all) {
    for (int size = Integer.highestOneBit(Math.max(0, list.size() - 1)); size > 0; size /= 2) {
      int count = size;
      for (int start = list.size() - size; start >= 0; start -= size <= 2 ? 1 : size) {
        int at = start;
        all.add(() -> joined.apply(without(list, at, count)));
      }
    }
  }

  static <T> List<T> without(List<T> list, int at, int count) {
    List<T> fewer = new ArrayList<>(list);
    fewer.subList(at, Math.min(list.size(), at + count)).clear();
    return fewer;
  }

  static <T> List<T> replaced(List<T> list, int at, T element) {
    List<T> changed = new ArrayList<>(list);
    changed.set(at, element);
    return changed;
  }
}
