package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.container.PortableRunner;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The tests that one method stands for. Several differ only in plain values, and are the rows of a
 * parameterised test.
 */
@NullMarked
record TestTable(List<TestCase> rows, List<Column> columns) {
  private static final int MIN_ROWS = 3;
  private static final int MAX_COLUMNS = 4;
  private static final Set<Class<?>> TYPES =
      Set.of(int.class, long.class, boolean.class, String.class);

  /**
   * The place of a value in a test.
   *
   * @param index of the written step, or of the check
   * @param position of the argument; negative for a check
   */
  record Column(int index, int position, Class<?> type) {
    boolean isArgument() {
      return position >= 0;
    }

    String name(TestCase test, ParameterNames names) {
      if (isArgument()) {
        return names.of(test.written().steps().get(index), position).orElse("value");
      }
      int step = test.checks().get(index).step();
      return "expected"
          + (step < test.regular()
              ? ""
              : Words.property(test.sequence().steps().get(step).operation().name()));
    }
  }

  /** A test as the values that may stand in a row, and all else that it does. */
  private record Parts(TestCase test, Map<Column, String> cells, List<Object> shape) {
    static Parts of(TestCase test) {
      Parts parts =
          new Parts(
              test,
              new LinkedHashMap<>(),
              new ArrayList<>(
                  List.of(
                      test.regular(),
                      test.erased(),
                      test.run().thrown().map(Messages.Thrown::type))));
      Sequence written = test.written();
      for (int i = 0; i < written.size(); i++) {
        Step step = written.steps().get(i);
        parts.shape.addAll(List.of(step.operation(), step.type(), step.parts()));
        for (int position = 0; position < step.arguments().size(); position++) {
          Value value = step.arguments().get(position);
          parts.add(
              new Column(i, position, step.parameters().get(position).raw()),
              value instanceof Value.Literal it ? it.value() : null,
              value instanceof Value.Reference it ? written.indexOf(it.step()) : value);
        }
      }
      for (int i = 0; i < test.checks().size(); i++) {
        Check check = test.checks().get(i);
        Step step = test.sequence().steps().get(check.step());
        parts.shape.addAll(List.of(written.indexOf(step.id()), check.moment()));
        parts.add(
            new Column(i, -1, step.type().raw()),
            check.moment() == Check.Moment.RESULT && check.expected() instanceof Expected.Literal it
                ? it.value()
                : null,
            check.expected());
      }
      return parts;
    }

    private void add(Column place, @Nullable Object literal, Object whole) {
      if (literal != null
          && TYPES.contains(place.type)
          && literal.toString().matches(PortableRunner.CELL)) {
        cells.put(place, literal.toString());
        shape.add(place);
      } else {
        shape.add(whole);
      }
    }
  }

  /**
   * The methods for some tests, in their order. Only those that {@code joins} accepts become rows.
   */
  static List<TestTable> of(List<TestCase> tests, Predicate<TestCase> joins) {
    List<TestTable> tables =
        new ArrayList<>(tests.stream().map(it -> new TestTable(List.of(it), List.of())).toList());
    for (List<Parts> alike :
        tests.stream()
            .filter(joins)
            .filter(
                it ->
                    !it.fault()
                        && !it.assertsNothing()
                        && it.written().steps().stream().noneMatch(Step::isFake))
            .map(Parts::of)
            .collect(Collectors.groupingBy(Parts::shape))
            .values()) {
      List<Column> columns =
          alike.getFirst().cells.keySet().stream()
              .filter(
                  column -> alike.stream().map(it -> it.cells.get(column)).distinct().count() > 1)
              .toList();
      if (alike.size() >= MIN_ROWS && !columns.isEmpty() && columns.size() <= MAX_COLUMNS) {
        List<TestCase> rows = alike.stream().map(Parts::test).toList();
        int place = tables.indexOf(new TestTable(List.of(rows.getFirst()), List.of()));
        tables.removeIf(it -> rows.contains(it.first()));
        tables.add(place, new TestTable(rows, columns));
      }
    }
    return tables;
  }

  TestCase first() {
    return rows.getFirst();
  }

  boolean isSingle() {
    return columns.isEmpty();
  }

  /** A line of {@code @CsvSource}. */
  String line(TestCase row) {
    Map<Column, String> cells = Parts.of(row).cells;
    return columns.stream()
        .map(it -> Objects.requireNonNull(cells.get(it)))
        .collect(Collectors.joining(", "));
  }

  String name(ParameterNames names) {
    return first().last().operation().name().replace("<init>", "constructor")
        + (first().run().thrown().isPresent()
            ? "Rejects"
            : columns.stream().allMatch(Column::isArgument) ? "GivesTheSameForEach" : "DependsOn")
        + columns.stream()
            .filter(Column::isArgument)
            .map(it -> Words.variable(it.name(first(), names)))
            .distinct()
            .collect(Collectors.joining("And"));
  }
}
