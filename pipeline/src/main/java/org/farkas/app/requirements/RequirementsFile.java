package org.farkas.app.requirements;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** A table of requirements, as a spreadsheet saves it. */
@NullMarked
public final class RequirementsFile {
  private static final long MAX_BYTES = 32 << 20;
  private static final Pattern SEPARATOR_LINE = Pattern.compile("\"?sep=(.)\"?\\R");

  /** The headings of the two columns, the best first. */
  private static final List<String> IDS =
      List.of(
          "id",
          "req\\w*\\W*id",
          "identifier|key",
          "(?!parent|test|source|link).*[\\W_](id|identifier|key)",
          "req(uirement)?|n(umber|o|r)\\.?");

  private static final List<String> TEXTS =
      List.of(
          "text",
          "description",
          "req\\w*\\W*(text|description)",
          "(.*[\\W_])?text",
          "(.*[\\W_])?(description|statement)",
          "summary",
          "requirement",
          "title",
          "name");

  private RequirementsFile() {}

  /**
   * The texts by their ids, in the order of the file. Without headings, these are the first two
   * columns.
   *
   * @throws DiagnosticException if it is no such table
   */
  public static SequencedMap<String, String> read(Path file) {
    return read(file, _ -> {});
  }

  /** The same with a note that names the columns. */
  public static SequencedMap<String, String> read(Path file, Consumer<String> notes) {
    List<List<String>> rows = rows(file, decoded(file));
    int head = headingRow(rows);
    List<String> headings = head < 0 ? List.of() : rows.get(head);
    int id = only(file, headings, columns(headings, IDS, -1), "ID").orElse(0);
    int text = only(file, headings, columns(headings, TEXTS, id), "Text").orElse(id + 1);
    SequencedMap<String, String> texts = new LinkedHashMap<>();
    for (int i = head + 1; i < rows.size(); i++) {
      String key = cell(rows.get(i), id);
      if (!key.isEmpty() && texts.put(key, cell(rows.get(i), text)) != null) {
        throw bad(
            file,
            "row %d repeats the id %s".formatted(i + 1, key),
            "give each requirement one row");
      }
    }
    // A heading in another language is the only id without a digit.
    if (head < 0
        && texts.size() > 1
        && texts.keySet().stream()
            .filter(it -> !it.matches("(?s).*\\d.*"))
            .toList()
            .equals(List.of(texts.firstEntry().getKey()))) {
      texts.pollFirstEntry();
    }
    if (texts.isEmpty()) {
      throw bad(file, "it lists no requirement", "give it the columns ID and Text");
    }
    notes.accept(
        Printable.line(
            "%s: reading the ids from column %s, and the texts from column %s"
                .formatted(file, title(headings, id), title(headings, text))));
    return texts;
  }

  /** A row with a cell such as SRS-1 holds data, unless its headings leave no doubt. */
  private static int headingRow(List<List<String>> rows) {
    List<Integer> candidates =
        IntStream.range(0, Math.min(10, rows.size()))
            .filter(i -> !columns(rows.get(i), IDS, -1).isEmpty())
            .boxed()
            .toList();
    return Stream.concat(
            candidates.stream()
                .filter(
                    i ->
                        !columns(rows.get(i), TEXTS, columns(rows.get(i), IDS, -1).getFirst())
                                .isEmpty()
                            || !columns(rows.get(i), IDS.subList(0, 1), -1).isEmpty()),
            candidates.stream()
                .filter(i -> rows.get(i).stream().noneMatch(it -> it.matches("\\p{L}+[-_.]?\\d+"))))
        .findFirst()
        .orElse(-1);
  }

  /** The columns with the best of the headings that occur. */
  private static List<Integer> columns(List<String> row, List<String> headings, int taken) {
    return headings.stream()
        .map(
            heading ->
                IntStream.range(0, row.size())
                    .filter(i -> i != taken && cell(row, i).matches("(?i)" + heading))
                    .boxed()
                    .toList())
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static Optional<Integer> only(
      Path file, List<String> headings, List<Integer> columns, String name) {
    if (columns.size() > 1) {
      throw bad(
          file,
          "columns %s and %s could both be its %s"
              .formatted(title(headings, columns.get(0)), title(headings, columns.get(1)), name),
          "name exactly one column " + name);
    }
    return columns.stream().findFirst();
  }

  private static String title(List<String> headings, int column) {
    return (column + 1)
        + (cell(headings, column).isEmpty() ? "" : " (%s)".formatted(cell(headings, column)));
  }

  /** The one that most of the first lines have, because a title or a text may hold another. */
  private static char separator(String text) {
    String plain = text.replaceAll("\"[^\"]*+\"", "");
    List<String> lines = plain.lines().filter(it -> !it.isBlank()).limit(20).toList();
    return Stream.of(',', ';', '\t')
        .min(
            Comparator.comparingLong(
                    (Character each) -> lines.stream().filter(it -> it.indexOf(each) < 0).count())
                .thenComparingInt(plain::indexOf))
        .orElseThrow();
  }

  private static String cell(List<String> row, int column) {
    return column < row.size()
        ? Normalizer.normalize(row.get(column), Normalizer.Form.NFC)
            .replaceAll("[\\h\\v\\u200B\\x1A]+", " ")
            .strip()
        : "";
  }

  private static String decoded(Path file) {
    if (!Files.isRegularFile(file)) {
      throw DiagnosticException.user(
          "file-missing", "there is no file " + file, "correct --requirements");
    } else if (file.toFile().length() > MAX_BYTES) {
      throw bad(file, "it is larger than 32 MiB", "export only the ids and the texts");
    }
    String bytes = ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
    Charset charset =
        bytes.startsWith("\u00ff\u00fe") || bytes.startsWith("\u00fe\u00ff")
            ? StandardCharsets.UTF_16
            : ProjectFiles.text(file, StandardCharsets.UTF_8).contains("\uFFFD")
                ? Charset.forName("windows-1252")
                : StandardCharsets.UTF_8;
    String text = ProjectFiles.text(file, charset).replace("\uFEFF", "");
    if (text.contains("\0")) {
      throw bad(file, "it is not a text file", "save the sheet as CSV");
    }
    return text;
  }

  private static List<List<String>> rows(Path file, String text) {
    Matcher line = SEPARATOR_LINE.matcher(text);
    boolean stated = line.lookingAt();
    char separator = stated ? line.group(1).charAt(0) : separator(text);
    try (MappingIterator<List<String>> rows =
        new CsvMapper()
            .readerForListOf(String.class)
            .withFeatures(CsvParser.Feature.WRAP_AS_ARRAY, CsvParser.Feature.TRIM_SPACES)
            .with(CsvSchema.emptySchema().withColumnSeparator(separator))
            .readValues(text.substring(stated ? line.end() : 0))) {
      return rows.readAll();
    } catch (IOException e) {
      String where =
          e instanceof JsonProcessingException known && known.getLocation() != null
              ? " near line " + known.getLocation().getLineNr()
              : "";
      throw bad(file, "its quotation marks do not match" + where, "save the sheet as CSV again");
    }
  }

  private static DiagnosticException bad(Path file, String what, String advice) {
    return DiagnosticException.user(
        "bad-requirements", "cannot read the requirements in %s: %s".formatted(file, what), advice);
  }
}
