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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** A table of requirements, as a spreadsheet saves it. */
@NullMarked
public final class RequirementsFile {
  private static final long MAX_BYTES = 32 << 20;
  private static final Pattern SEPARATOR_LINE = Pattern.compile("\"?sep=(.)\"?\\R");

  /** The headings of the two columns, the best first. */
  private static final List<String> IDS =
      List.of("req\\w*\\W*id", "(.*[\\W_])?(id|identifier|key)", "req(uirement)?|n(umber|o|r)\\.?");

  private static final List<String> TEXTS =
      List.of("(.*[\\W_])?(text|description|statement)", "summary|requirement", "title|name");

  private RequirementsFile() {}

  /**
   * The texts by their ids, in the order of the file. Without headings, these are the first two
   * columns.
   *
   * @throws DiagnosticException if it is no such table
   */
  public static SequencedMap<String, String> read(Path file) {
    List<List<String>> rows = rows(file, decoded(file));
    int head =
        IntStream.range(0, Math.min(10, rows.size()))
            .filter(
                i ->
                    column(rows.get(i), IDS, -1) >= 0
                        && rows.get(i).stream().noneMatch(it -> it.matches("\\p{L}+[-_.]?\\d+")))
            .findFirst()
            .orElse(-1);
    int id = head < 0 ? 0 : column(rows.get(head), IDS, -1);
    int named = head < 0 ? -1 : column(rows.get(head), TEXTS, id);
    SequencedMap<String, String> texts = new LinkedHashMap<>();
    for (int i = head + 1; i < rows.size(); i++) {
      String key = cell(rows.get(i), id);
      if (!key.isEmpty() && texts.put(key, cell(rows.get(i), named < 0 ? id + 1 : named)) != null) {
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
    return texts;
  }

  private static int column(List<String> row, List<String> headings, int taken) {
    return headings.stream()
        .flatMapToInt(
            heading ->
                IntStream.range(0, row.size())
                    .filter(i -> i != taken && cell(row, i).matches("(?i)" + heading)))
        .findFirst()
        .orElse(-1);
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
    char separator =
        stated
            ? line.group(1).charAt(0)
            : text.replaceFirst("^\\s*(\"[^\"]*\")?", "")
                .chars()
                .filter(it -> ",;\t".indexOf(it) >= 0)
                .mapToObj(it -> (char) it)
                .findFirst()
                .orElse(',');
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
