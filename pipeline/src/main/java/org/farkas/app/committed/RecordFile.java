package org.farkas.app.committed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.SuiteRecord.Entry;
import org.farkas.app.committed.SuiteRecord.Fact;
import org.farkas.app.committed.SuiteRecord.Section;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link SuiteRecord} as lines of JSON. Each function has a paragraph, so that Git merges changes
 * to different functions. A merge may also leave a line twice, which does no harm.
 */
@NullMarked
public final class RecordFile {
  public static final String FOLDER = "scenarios";
  public static final String ENDING = ".jsonl";

  /** The record of an extra suite lies with its tests, in a subfolder of {@code tests}. */
  public static final String OF_EXTRA_SUITE = "suite" + ENDING;

  private static final int FORMAT = 1;
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** Stands for {@code test_FUNCTION_} at the start of a name. */
  private static final String SHORTENED = "~";

  private RecordFile() {}

  /** The path of a module's or class's record in the output folder. */
  public static String path(String name) {
    return FOLDER + "/" + name + ENDING;
  }

  /** The records of an output folder, by the names of their modules and classes. */
  public static SortedMap<String, SuiteRecord> in(Path out) {
    SortedMap<String, SuiteRecord> all = new TreeMap<>();
    for (Path file : ProjectFiles.entries(out.resolve(FOLDER))) {
      String name = String.valueOf(file.getFileName());
      if (name.endsWith(ENDING) && !name.startsWith(".")) {
        read(file).ifPresent(it -> all.put(name.substring(0, name.length() - ENDING.length()), it));
      }
    }
    return all;
  }

  /** By the name of each C or C++ module, the absolute path of its source file. */
  public static SortedMap<String, Path> sources(Path out) {
    SortedMap<String, Path> sources = new TreeMap<>();
    in(out)
        .forEach(
            (name, record) -> {
              JsonNode header = record.header();
              if (header.has("root") && header.has("file")) {
                Path root = ProjectFiles.real(out).resolve(header.path("root").asText());
                sources.put(name, root.resolve(header.path("file").asText()).normalize());
              }
            });
    return sources;
  }

  /** The record files of the extra suites in an output folder. */
  public static List<Path> ofExtraSuites(Path out) {
    return ProjectFiles.subfolders(out.resolve("tests")).stream()
        .filter(it -> !String.valueOf(it.getFileName()).startsWith("."))
        .map(it -> it.resolve(OF_EXTRA_SUITE))
        .filter(Files::isRegularFile)
        .toList();
  }

  /**
   * Empty if there is no such file.
   *
   * @throws DiagnosticException if it is damaged
   */
  public static Optional<SuiteRecord> read(Path file) {
    return Optional.of(file)
        .filter(Files::isRegularFile)
        .map(it -> parse(ProjectFiles.text(it, StandardCharsets.UTF_8), it.toString()));
  }

  public static SuiteRecord parse(String text, String file) {
    ObjectNode header = NODES.objectNode();
    Map<String, Signature> types = new TreeMap<>();
    Set<String> support = new TreeSet<>();
    SequencedMap<String, Section> sections = new LinkedHashMap<>();
    int number = 0;
    for (String line : text.replace("\uFEFF", "").lines().toList()) {
      number++;
      JsonNode node = RecordJson.tree(line);
      if (node.has("format")) {
        requireKnown(node, file);
        header.setAll((ObjectNode) node);
      } else if (node.isTextual()) {
        support.add(node.asText());
      } else if (node.has("type")) {
        types.put(
            node.path("type").asText(),
            Signature.parse(node.path("type").asText(), node.path("is").asText()));
      } else if (node.isArray() && node.size() == 2) {
        Signature function = Signature.parse(node.path(0).asText(), node.path(1).asText());
        sections.putLast(
            function.name(), sections.getOrDefault(function.name(), Section.of(function)));
      } else if (!line.isBlank()
          && (sections.isEmpty() || !add(node, sections.lastEntry().getValue()))) {
        throw damaged(file + ":" + number);
      }
    }
    if (header.remove("format") == null) {
      throw damaged(file + ":1");
    }
    return new SuiteRecord(
        header, List.copyOf(types.values()), support, List.copyOf(sections.values()));
  }

  private static void requireKnown(JsonNode header, String file) {
    if (header.path("format").asInt() > FORMAT) {
      throw DiagnosticException.user(
          "result-too-new", file + " was written by a newer version of Farkas", "use that version");
    }
  }

  public static DiagnosticException damaged(String place) {
    return DiagnosticException.user(
        "suite-damaged",
        place + " is not a valid line of stored scenarios",
        "restore the file from version control");
  }

  private static boolean add(JsonNode node, Section section) {
    if (node.isArray() && node.size() == 4) {
      section
          .entries()
          .add(
              new Entry(
                  node.path(0).asText().replace(SHORTENED, prefix(section)),
                  node.path(1).asText(),
                  node.path(2).asText(),
                  node.path(3)));
      return true;
    }
    Stream.of(Fact.values())
        .filter(it -> node.has(key(it)))
        .forEach(it -> section.add(it, fact(it, node.path(key(it)))));
    return node.isObject();
  }

  public static String text(SuiteRecord record) {
    List<Object> lines = new ArrayList<>();
    lines.add(NODES.objectNode().put("format", FORMAT).setAll(record.header()));
    record.types().stream()
        .sorted(Comparator.comparing(Signature::name))
        .forEach(it -> lines.add(NODES.objectNode().put("type", it.name()).put("is", it.text())));
    lines.add("");
    new TreeSet<>(record.support()).forEach(it -> lines.add(NODES.textNode(it)));
    for (Section each : record.sections()) {
      lines.add("");
      lines.add(NODES.arrayNode().add(each.function().name()).add(each.function().text()));
      for (Fact kind : Fact.values()) {
        new TreeSet<>(each.all(kind))
            .forEach(it -> lines.add(NODES.objectNode().set(key(kind), fact(kind, it))));
      }
      each.entries().stream()
          .sorted(Comparator.comparing(Entry::id).thenComparing(Entry::name))
          .map(
              it ->
                  NODES
                      .arrayNode()
                      .add(it.name().replaceFirst("^" + Pattern.quote(prefix(each)), SHORTENED))
                      .add(it.id())
                      .add(it.stamp())
                      .add(it.scenario())
                      .toString())
          .distinct()
          .forEach(lines::add);
    }
    return lines.stream().map(it -> it + "\n").collect(Collectors.joining());
  }

  private static String fact(Fact kind, JsonNode value) {
    return isObject(kind) ? value.toString() : value.asText();
  }

  private static JsonNode fact(Fact kind, String text) {
    return isObject(kind) ? RecordJson.tree(text) : NODES.textNode(text);
  }

  private static boolean isObject(Fact kind) {
    return kind == Fact.INFEASIBLE || kind == Fact.EXPECTED;
  }

  private static String prefix(Section section) {
    return "test_" + section.function().name() + "_";
  }

  private static String key(Fact kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
