package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.model.RunFault;
import org.farkas.report.Outline;
import org.farkas.report.coverage.BoardVerdict;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.json.ResultJson;
import org.farkas.report.json.ResultReader;
import org.jspecify.annotations.NullMarked;

/** One {@code result.json} with the files beside it. Members that it lacks read as empty. */
@NullMarked
final class StoredUnit {
  private final Path folder;
  private final Path realFolder;
  private final List<BoardEvidence> boards;
  private final JsonNode result;
  private final Optional<Outline> outline;

  private final ResultLanguage language;
  private final ResultLanguage.Origin origin;
  private final SequencedMap<String, TestCase> tests = new LinkedHashMap<>();
  private final Map<String, Set<String>> criteria = new HashMap<>();

  /**
   * Reads a result.
   *
   * @param firstTest the number of its first test in the report
   */
  StoredUnit(
      Path folder, int firstTest, ResultLanguage.Choice languages, List<BoardEvidence> boards) {
    this.boards = boards;
    this.realFolder = ProjectFiles.real(folder);
    this.folder = folder;
    this.result = ResultReader.tree(folder.resolve(ResultJson.FILE_NAME));
    for (String member : List.of("items", "decisions")) {
      for (JsonNode each : result.path(member)) {
        if (each instanceof ObjectNode object && each.has("function")) {
          object.put("function", shown(each.path("function").asText()));
        }
      }
    }
    this.outline =
        RecordJson.read(folder.resolve(Outline.FILE_NAME), Outline.class)
            .filter(each -> each.format() == Outline.FORMAT);
    this.language = languages.of(get("language").asText(), folder, result);
    this.origin = language.origin();
    for (JsonNode test : result.path("tests")) {
      tests.put(test.path("id").asText(), test(test, firstTest + tests.size()));
    }
    for (JsonNode each : result.path("criteria")) {
      for (JsonNode id : each.path("items")) {
        criteria
            .computeIfAbsent(id.asText(), _ -> new HashSet<>())
            .add(each.path("criterion").asText());
      }
    }
  }

  private TestCase test(JsonNode test, int number) {
    Optional<String> source = language.source(test);
    List<TestCase.Input> values =
        test.path("inputs")
            .propertyStream()
            .filter(_ -> source.isEmpty())
            .map(each -> new TestCase.Input(each.getKey(), each.getValue().asText()))
            .toList();
    String program = test.path("program").asText();
    boolean existing = program.equals("existing");
    String note =
        test.hasNonNull("fault")
            ? "faults: " + test.path("fault").asText()
            : test.hasNonNull("reason") && !existing
                ? program + ": " + test.path("reason").asText()
                : program.equals("finding")
                    ? "shows a finding"
                    : test.path("nativeOnly").asBoolean()
                        ? "confirmed only by native runs under sanitizers"
                        : test.path("redirected").asBoolean()
                            ? "lists volatile reads, in a build with redirected accesses"
                            : "";
    return new TestCase(
        number,
        test.path("id").asText(),
        name(),
        InputDisplay.of(values),
        source.orElse(""),
        existing
            || program.equals("library")
            || test.path("faultsInSuite").asBoolean()
            || (!test.hasNonNull("fault") && program.endsWith("compared")),
        note,
        RecordJson.read(test.path("faultKind"), RunFault.Kind.class).orElse(RunFault.Kind.FAULT),
        existing);
  }

  Path folder() {
    return folder;
  }

  /** A member of {@code result.json}. */
  JsonNode get(String member) {
    return result.path(member);
  }

  ResultLanguage language() {
    return language;
  }

  /** The tested file, as the result names it. */
  String file() {
    return get("unit").path("file").asText();
  }

  /** The tested function or class; empty for a module. */
  String function() {
    return shown(get("unit").path("function").asText());
  }

  /** Reports show the qualified names of C++ functions. */
  private String shown(String function) {
    return result.path("names").path(function).asText(function);
  }

  String name() {
    return function().isEmpty() ? file() : function();
  }

  List<Outline.Body> bodies() {
    return outline.map(Outline::functions).orElse(List.of()).stream()
        .map(
            it -> new Outline.Body(shown(it.name()), it.file(), it.line(), it.blocks(), it.edges()))
        .toList();
  }

  /** By file, the hash of what was tested. */
  Map<String, String> hashes() {
    Map<String, String> hashes = new HashMap<>(outline.map(Outline::sources).orElse(Map.of()));
    origin.sourceHash().ifPresent(hash -> hashes.put(file(), hash));
    return hashes;
  }

  /** The folders from which the result's relative paths may start, the most likely first. */
  List<Path> roots() {
    Optional<Path> own = outline.map(each -> ProjectFiles.real(folder).resolve(each.root()));
    return Stream.concat(own.stream(), origin.roots().stream()).toList();
  }

  Collection<TestCase> tests() {
    return tests.values();
  }

  /** The tests of a name, or of an array of names. */
  Stream<TestCase> tests(JsonNode names) {
    return (names.isArray() ? names.valueStream() : Stream.of(names))
        .flatMap(name -> Stream.ofNullable(tests.get(name.asText())));
  }

  /** What each board says of an item. */
  Stream<BoardVerdict> boards(JsonNode item) {
    return boards.stream().map(board -> board.verdict(realFolder, item));
  }

  Set<String> criteriaOf(JsonNode item) {
    Set<String> own = criteria.get(item.path("id").asText());
    return own == null ? Set.of(get("criterion").asText()) : own;
  }

  /**
   * How the result was made.
   *
   * @param file the tested file's name in the report
   */
  Coverage.Run run(String file) {
    List<String> options = new ArrayList<>();
    for (String member : List.of("criterion", "strategy", "seed", "precondition", "calls")) {
      option(options, member, get(member));
    }
    option(options, "volatile-reads", get("volatileReads"));
    options.addAll(origin.options());
    if (get("missingProtection").isArray()) {
      options.add("--allow-uncontained");
    }
    JsonNode flags = origin.flags();
    return new Coverage.Run(
        function(),
        file,
        get("tool").path("version").asText(),
        String.join(" ", options),
        flags.isArray()
            ? flags.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "))
            : "not recorded",
        (int) tests().stream().filter(each -> each.inSuite() && !each.existing()).count());
  }

  private static void option(List<String> options, String name, JsonNode value) {
    if (!value.asText("").isEmpty()) {
      options.add("--" + name + " " + value.asText());
    }
  }
}
