package org.farkas.source.cpp;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link Step} that makes a sequence of calls on an object. Its parameters are <em>rows</em>:
 * structures with one array, which has an element for each position in the sequence. The text of an
 * entry thus grows with the number of methods, and not with the length of the sequence.
 *
 * <ul>
 *   <li>The step's selector is the row of calls. A value that chooses no call ends the sequence.
 *   <li>The next parameter says how often each call is made. 0 means once. If it is negative, the
 *       call's {@link #counter} counts the repetitions from 0.
 *   <li>The parameter of an argument that is a number may be a row, which several methods share.
 *       Any other argument is the same at all positions.
 * </ul>
 *
 * @param rows the types of the elements of its numbers, by the index of their parameter
 */
@NullMarked
public record CallHistory(Step step, int length, NavigableMap<Integer, CType> rows) {
  /** The only member of a row. */
  public static final String ELEMENTS = "at";

  /** Repetitions that would exceed this number of calls are left out. */
  public static final int MOST_CALLS = 2_100;

  /** {@link CppEntry#STEP} holds the position and the repetition of a call at these bits. */
  public static final int POSITION_SHIFT = 12;

  public static final int ROUND_SHIFT = 18;

  /** Solvers choose one call for so many positions. */
  private static final int POSITIONS_PER_SOLVED_CALL = 16;

  private static final String CALLS = "__farkas_call";
  private static final String TEMPLATE = "__farkas_row";

  /** The definition of the types of rows. */
  public static final String DEFINITION =
      "template <class T, int N> struct %s { T %s[N]; };".formatted(TEMPLATE, ELEMENTS);

  /** The fuzzer prefers the enumerators of a type. */
  private static final CType.Enumeration TIMES =
      new CType.Enumeration(
          "__farkas_times",
          new CType.Int("short", Short.SIZE, true, CType.IntKind.OTHER, Short.BYTES),
          LongStream.of(
                  0, 0, 0, 0, 2, 2, 3, 4, 5, 8, 10, 16, 20, 32, 64, 100, 128, 256, -3, -5, -8, -16,
                  -32, -100)
              .mapToObj(each -> new CType.EnumConstant(Long.toString(each), each))
              .toList());

  /** The number of positions in a sequence of which solvers choose so many calls. */
  public static int length(int solvedCalls) {
    return solvedCalls * POSITIONS_PER_SOLVED_CALL;
  }

  /** The type of a row. */
  public static CType.Record row(CType element, int length) {
    CType.Record row =
        new CType.Record(
            "%s<%s, %d>".formatted(TEMPLATE, AbiTypes.spell(element).orElseThrow(), length), false);
    row.complete(
        element.sizeBytes() * length,
        element.alignBytes(),
        List.of(new CType.Field(ELEMENTS, new CType.Array(element, length), 0, -1)));
    return row;
  }

  /** The type of the row of calls. */
  public static CType.Record calls(List<CppCall> choices, int length) {
    List<CType.EnumConstant> names = new ArrayList<>(List.of(new CType.EnumConstant("none", 0)));
    choices.forEach(each -> names.add(new CType.EnumConstant(each.callee(), names.size())));
    CType.Int code = CType.Int.OCTET;
    return row(new CType.Enumeration(CALLS, code, List.copyOf(names)), length);
  }

  /** The type of the row of repetitions. */
  public static CType.Record times(int length) {
    return row(TIMES, length);
  }

  /** Whether a type is that of a row of repetitions. */
  public static boolean holdsTimes(CType type) {
    return elements(type).filter(row -> row.element().equals(TIMES)).isPresent();
  }

  /** The array of a row; empty for any other type. */
  public static Optional<CType.Array> elements(CType type) {
    return type instanceof CType.Record row && row.spelling().startsWith(TEMPLATE)
        ? Optional.of((CType.Array) row.fields().getFirst().type())
        : Optional.empty();
  }

  /**
   * The position from which solvers take the elements of a parameter as given; empty if they may
   * choose all of it. The number of paths would otherwise grow exponentially with the length. This
   * limits the inputs, so an instance with a history must have a bound ({@link
   * CppArgument.Instance#beyond}).
   */
  public static OptionalInt firstGiven(CType type) {
    CType.Array row = elements(type).orElse(null);
    if (row == null || !(row.element() instanceof CType.Enumeration element)) {
      return OptionalInt.empty();
    }
    if (element.equals(TIMES)) {
      return OptionalInt.of(0);
    }
    return element.spelling().equals(CALLS)
        ? OptionalInt.of((int) row.count() / POSITIONS_PER_SOLVED_CALL)
        : OptionalInt.empty();
  }

  /**
   * Empty if the step makes at most one call.
   *
   * @param types gives the type of the entry's parameter with an index
   */
  public static Optional<CallHistory> of(Step step, IntFunction<CType> types) {
    Optional<CType.Array> calls =
        step.selector() < 0 ? Optional.empty() : elements(types.apply(step.selector()));
    if (calls.isEmpty()) {
      return Optional.empty();
    }
    NavigableMap<Integer, CType> rows = new TreeMap<>();
    for (CppCall call : step.choices()) {
      for (CppArgument argument : call.arguments()) {
        if (argument instanceof CppArgument.Value value) {
          elements(types.apply(value.parameter()))
              .ifPresent(row -> rows.put(value.parameter(), row.element()));
        }
      }
    }
    return Optional.of(new CallHistory(step, (int) calls.get().count(), rows));
  }

  /** All histories of a function's entry; none for C. */
  public static List<CallHistory> of(FunctionInfo function) {
    return function.cpp().flatMap(CppFunction::entry).stream()
        .flatMap(entry -> entry.instances().stream())
        .flatMap(instance -> instance.recipes().stream())
        .flatMap(recipe -> recipe.preparation().stream())
        .flatMap(step -> of(step, function.type().parameters()::get).stream())
        .toList();
  }

  /** The parameter with the calls. */
  public int calls() {
    return step.selector();
  }

  /** The parameter with the repetitions. */
  public int times() {
    return step.selector() + 1;
  }

  /** The parameters that are parallel to that of the calls. */
  public List<Integer> parallel() {
    return Stream.concat(Stream.of(times()), rows.keySet().stream()).toList();
  }

  /** Its rows, and the parameters from which the other arguments of its calls are built. */
  public Stream<Integer> parameters() {
    return Stream.concat(Stream.of(times()), parameters(step)).filter(index -> index >= 0);
  }

  private static Stream<Integer> parameters(Step step) {
    return Stream.concat(
        Stream.of(step.selector()),
        step.choices().stream()
            .flatMap(call -> call.arguments().stream())
            .flatMap(CallHistory::parameters));
  }

  private static Stream<Integer> parameters(CppArgument argument) {
    Stream<Step> steps =
        argument instanceof CppArgument.Instance object
            ? object.recipes().stream()
                .flatMap(
                    it -> Stream.concat(Stream.of(it.construction()), it.preparation().stream()))
            : Stream.empty();
    return Stream.of(
            Stream.of(argument.parameter(), argument.selector()),
            argument.parts().stream().flatMap(CallHistory::parameters),
            steps.flatMap(CallHistory::parameters))
        .flatMap(each -> each);
  }

  /** The rows from which a call takes arguments. */
  public List<Integer> rowsOf(CppCall call) {
    return call.arguments().stream().map(CppArgument::parameter).filter(rows::containsKey).toList();
  }

  /** The row of a call's first integer, which may count its repetitions instead. */
  public Optional<Integer> counter(CppCall call) {
    return rowsOf(call).stream()
        .filter(row -> rows.get(row) instanceof CType.Int it && it.kind() != CType.IntKind.BOOL)
        .findFirst();
  }

  /** Whether a call moves from a variable or releases it. Only its first occurrence is made. */
  public static boolean isSingleUse(CppCall call) {
    return call.instances().anyMatch(each -> each.passing().use() == CppArgument.Use.MOVED)
        || call.arguments().stream()
            .anyMatch(
                each ->
                    each instanceof CppArgument.Composed it
                        && it.forms().contains(CppArgument.RELEASED));
  }
}
