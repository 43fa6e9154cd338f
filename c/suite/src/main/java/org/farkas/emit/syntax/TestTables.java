package org.farkas.emit.syntax;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.jspecify.annotations.NullMarked;

/**
 * Writes tests that differ only in values as one table: a macro with their statements, and a row
 * for each. A row is still a test with a name, which can be run, edited and deleted alone.
 */
@NullMarked
public final class TestTables {
  private static final int MIN_ROWS = 4;
  private static final int MAX_COLUMNS = 6;
  private static final int MAX_VALUE_CHARACTERS = 120;
  private static final String REST = "__VA_ARGS__";
  private static final Pattern CELL = Pattern.compile("\uE001(\\w*)\uE002([^\uE003]*)\uE003");

  private final Predicate<String> taken;

  /** By function and by the statements without their values. */
  private final Map<List<String>, List<Row>> groups = new LinkedHashMap<>();

  private final List<Map.Entry<Row, List<Row>>> inOrder = new ArrayList<>();

  /**
   * One test.
   *
   * @param body its statements, with {@link #cell}s
   * @param whole gives the test's text for its statements
   * @param inTable gives its text for the use of a macro; empty if it must stand alone
   */
  public record Row(
      String part,
      String function,
      String body,
      UnaryOperator<String> whole,
      Optional<UnaryOperator<String>> inTable) {
    List<MatchResult> cells() {
      return CELL.matcher(body).results().toList();
    }
  }

  /**
   * @param taken the words that cannot name a column
   */
  public TestTables(Predicate<String> taken) {
    this.taken = taken;
  }

  /** Marks a value that may differ between the rows of a table. No C text holds these marks. */
  public static String cell(String name, String value) {
    return value.contains("\n") || value.length() > MAX_VALUE_CHARACTERS
        ? value
        : "\uE001" + Names.fromPath(name).toUpperCase(Locale.ROOT) + "\uE002" + value + "\uE003";
  }

  public static String withoutCells(String text) {
    return text.indexOf('\uE001') < 0 ? text : CELL.matcher(text).replaceAll("$2");
  }

  public void add(Row row) {
    List<Row> group =
        groups.computeIfAbsent(
            List.of(
                row.function(),
                row.inTable().isEmpty()
                    ? row.part()
                    : CELL.matcher(row.body()).replaceAll("\uE001")),
            _ -> new ArrayList<>());
    group.add(row);
    inOrder.add(Map.entry(row, group));
  }

  /**
   * Returns the tables and the single tests, in order.
   *
   * @param parts gets the text of each test
   */
  public List<String> texts(Map<String, String> parts) {
    List<String> texts = new ArrayList<>();
    Map<String, List<List<Integer>>> known = new HashMap<>();
    for (Map.Entry<Row, List<Row>> each : inOrder) {
      Row row = each.getKey();
      List<Row> rows = each.getValue();
      List<List<Integer>> columns =
          known.computeIfAbsent(
              rows.getFirst().part(), _ -> rows.size() < MIN_ROWS ? List.of() : columns(rows));
      if (columns.isEmpty()) {
        texts.add(row.whole().apply(withoutCells(row.body())));
        parts.put(row.part(), texts.getLast());
      } else if (row.equals(rows.getFirst())) {
        texts.add(table(rows, columns, parts));
      }
    }
    return texts;
  }

  /** The cells that differ; those that are equal in each row share a column. A list comes last. */
  private static List<List<Integer>> columns(List<Row> rows) {
    List<List<MatchResult>> cells = rows.stream().map(Row::cells).toList();
    Map<List<String>, List<Integer>> byValues =
        IntStream.range(0, cells.getFirst().size())
            .boxed()
            .collect(
                Collectors.groupingBy(
                    i -> cells.stream().map(it -> it.get(i).group(2)).toList(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    byValues.keySet().removeIf(values -> Set.copyOf(values).size() == 1);
    return byValues.size() > MAX_COLUMNS
            || byValues.keySet().stream().filter(TestTables::hasList).count() > 1
        ? List.of()
        : byValues.entrySet().stream()
            .sorted(Comparator.comparing(it -> hasList(it.getKey())))
            .map(Map.Entry::getValue)
            .toList();
  }

  private static boolean hasList(List<String> values) {
    return values.stream().anyMatch(it -> it.startsWith("{"));
  }

  private String table(List<Row> rows, List<List<Integer>> columns, Map<String, String> parts) {
    Row first = rows.getFirst();
    List<MatchResult> cells = first.cells();
    Set<String> used = new HashSet<>(WordsOfText.of(withoutCells(first.body())));
    Map<Integer, String> names = new HashMap<>();
    List<String> head = new ArrayList<>();
    for (List<Integer> column : columns) {
      String wish = cells.get(column.getFirst()).group(1);
      boolean list =
          hasList(rows.stream().map(it -> it.cells().get(column.getFirst()).group(2)).toList());
      String name =
          Stream.iterate(1, i -> i + 1)
              .map(i -> wish + (i == 1 ? "" : "_" + i))
              .filter(it -> !taken.test(it) && used.add(it))
              .findFirst()
              .orElseThrow();
      head.add(list ? "..." : name);
      column.forEach(i -> names.put(cells.get(i).start(), list ? REST : name));
    }
    String definition =
        CELL.matcher(first.body())
            .replaceAll(it -> names.getOrDefault(it.start(), "$2"))
            .lines()
            .filter(it -> !it.isBlank())
            .collect(
                Collectors.joining(
                    " \\\n", "(" + String.join(", ", head) + ") do { \\\n", " \\\n} while (0)\n"));
    // Another definition gets another name, so a committed table never changes.
    String macro =
        "CASE_OF_%s_%s"
            .formatted(
                first.function().replaceAll("\\W", "_"),
                new ContentHash().add(definition).toString().substring(0, 3));
    StringBuilder text = new StringBuilder("#define " + macro + definition);
    for (Row row : rows) {
      List<MatchResult> own = row.cells();
      String line =
          row.inTable()
              .orElseThrow()
              .apply(
                  columns.stream()
                      .map(it -> own.get(it.getFirst()).group(2))
                      .collect(Collectors.joining(", ", macro + "(", ");")));
      parts.put(row.part(), line);
      text.append(line);
    }
    return text.toString();
  }
}
