package org.farkas.library.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.text.CLexer;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.rows.Row;
import org.jspecify.annotations.NullMarked;

/**
 * Rows as text, in the tests that hold them, with the code that they share. Texts have one byte in
 * each char.
 */
@NullMarked
public record RowSheet(List<Piece> pieces, List<Table> tables) {
  public static final RowSheet EMPTY = new RowSheet(List.of(), List.of());

  /** The expected text of a row whose result Farkas is asked to fill in. */
  public static final String UNKNOWN = "?";

  static final int WIDTH = 100;

  /** Expected texts are aligned in a table, unless that needs more spaces than this. */
  private static final int MAX_PADDING = 24;

  /**
   * A view, a fixture or a body.
   *
   * @param prototype empty for a macro
   */
  public record Piece(String name, String prototype, String text) {}

  /**
   * One row.
   *
   * @param function the one that it is about
   * @param expected empty if its text varies between machines, and is not compared
   */
  public record Entry(Row row, String function, String call, Optional<String> expected) {
    public Entry expecting(Optional<String> text) {
      return new Entry(row, function, call, text);
    }
  }

  /**
   * One test.
   *
   * @param id its name without {@code test_}
   */
  public record Table(String id, List<Entry> entries) {
    public String name() {
      return "test_" + id;
    }

    /** Whether it changes variables that no test can reset. */
    public boolean runsAlone() {
      return entries.stream().anyMatch(it -> it.row.has(Row.Trait.KEEPS_STATE));
    }

    public Table with(List<Entry> others) {
      return new Table(id, others);
    }

    public List<String> statements() {
      List<String> all = new ArrayList<>();
      entries.stream()
          .flatMap(it -> it.row.tolerated().stream())
          .distinct()
          .forEach(
              it ->
                  all.add(
                      "farkas_tolerates(%s);"
                          .formatted(ValueText.string(LibraryCalls.asBytes(it)))));
      int shortest = entries.stream().mapToInt(it -> it.call.length()).min().orElse(0);
      int column =
          entries.stream()
              .mapToInt(it -> it.call.length())
              .filter(it -> it <= shortest + MAX_PADDING)
              .max()
              .orElse(0);
      entries.forEach(it -> all.add(line(it, column)));
      return all;
    }
  }

  private static String line(Entry entry, int column) {
    if (entry.expected.isEmpty()) {
      return "ROW_THAT_VARIES(%s);".formatted(entry.call);
    }
    String start = "ROW(%s,".formatted(entry.call);
    String expected = literal(entry.expected.get());
    int room =
        WIDTH - "    );".length() - expected.length() - (start.length() - start.lastIndexOf('\n'));
    String gap =
        room < 0 ? "\n        " : " ".repeat(1 + Math.clamp(column - entry.call.length(), 0, room));
    return start + gap + expected + ");";
  }

  /** A text as the second argument of a row. */
  public static String literal(String text) {
    List<String> lines = new ArrayList<>(List.of(""));
    for (String word : text.split("(?<= )|(?<=[^ ]{%d})(?=\\n)".formatted(MAX_PADDING), -1)) {
      boolean fits =
          lines.getLast().isEmpty() || quoted(lines.getLast() + word).length() <= WIDTH - 10;
      lines.add(fits ? lines.removeLast() + word : word);
    }
    return lines.stream().map(RowSheet::quoted).collect(Collectors.joining("\n        "));
  }

  /** A text as one string literal. */
  public static String quoted(String text) {
    return CharacterText.string(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  public Stream<Entry> entries() {
    return tables.stream().flatMap(it -> it.entries.stream());
  }

  /** The same with other tables. Empty ones are left out. */
  public RowSheet with(List<Table> others) {
    return new RowSheet(pieces, others.stream().filter(it -> !it.entries.isEmpty()).toList());
  }

  /** The same with a test for each row, whose name is its number from 1. */
  public RowSheet numbered() {
    return numbered(entries().toList());
  }

  /** The same with only some rows. */
  public RowSheet numbered(List<Entry> some) {
    return with(
        IntStream.range(0, some.size())
            .mapToObj(i -> new Table(Integer.toString(i + 1), List.of(some.get(i))))
            .toList());
  }

  /** The same with each row changed, or left out. The function gets the rows in their order. */
  public RowSheet map(Function<Entry, Optional<Entry>> change) {
    return with(
        tables.stream()
            .map(
                it ->
                    it.with(
                        it.entries.stream().flatMap(each -> change.apply(each).stream()).toList()))
            .toList());
  }

  /** The pieces that its rows need, each after those that it needs if they do not need it too. */
  public List<Piece> usedPieces() {
    Set<String> words = new HashSet<>();
    entries().forEach(it -> words.addAll(CLexer.words(it.call)));
    Set<Piece> used = new HashSet<>();
    for (int count = -1; count < used.size(); ) {
      count = used.size();
      pieces.stream()
          .filter(it -> words.contains(it.name) && used.add(it))
          .forEach(it -> words.addAll(CLexer.words(it.text)));
    }
    List<Piece> all = new ArrayList<>();
    Set<String> earlier = new HashSet<>();
    for (Piece each : pieces.stream().filter(used::contains).toList()) {
      if (earlier.contains(each.name)) {
        all.addFirst(new Piece(each.name, "", each.prototype));
      }
      all.add(each);
      earlier.addAll(CLexer.words(each.text));
    }
    return all;
  }

  /** The text of those pieces. */
  public String support() {
    return usedPieces().stream().map(it -> it.text + "\n").collect(Collectors.joining());
  }

  /** The words of its pieces and its tests. */
  public Set<String> words() {
    Set<String> words = new HashSet<>(CLexer.words(support()));
    tables.forEach(table -> table.statements().forEach(it -> words.addAll(CLexer.words(it))));
    return words;
  }

  public static String indented(List<String> statements) {
    return statements.stream().map(it -> "    " + it + "\n").collect(Collectors.joining());
  }

  /** A list that goes on in further lines if it is long. */
  static String wrapped(String start, List<String> parts, String end) {
    StringBuilder line = new StringBuilder(start);
    for (int i = 0; i < parts.size(); i++) {
      boolean fits = line.length() - line.lastIndexOf("\n") + parts.get(i).length() < WIDTH - 8;
      line.append(i == 0 ? "" : fits ? ", " : ",\n            ").append(parts.get(i));
    }
    return line + end;
  }
}
