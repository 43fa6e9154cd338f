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
import org.farkas.app.GeneratedFrom;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.jvm.StoredClass;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.Outline;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.json.ResultJson;
import org.farkas.report.json.ResultReader;
import org.jspecify.annotations.NullMarked;

/** One {@code result.json} with the files beside it. Members that it lacks read as empty. */
@NullMarked
final class StoredUnit {
  private final Path folder;
  private final JsonNode result;
  private final Optional<Outline> outline;

  /** For C, {@code inputs.json} of the unit or of one of the module's functions. */
  private final Path inputsFolder;

  private final JsonNode inputs;
  private final SequencedMap<String, TestCase> tests = new LinkedHashMap<>();
  private final Map<String, Set<String>> criteria = new HashMap<>();

  /**
   * Reads a result.
   *
   * @param firstTest the number of its first test in the report
   */
  StoredUnit(Path folder, int firstTest) {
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
    this.inputsFolder =
        ResultFolders.holding(folder, InputsFile.PATH).stream().findFirst().orElse(folder);
    this.inputs = ResultFolder.optionalJson(inputsFolder.resolve(InputsFile.PATH));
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
    List<TestCase.Input> values =
        test.path("inputs")
            .propertyStream()
            .filter(_ -> !isJava())
            .map(each -> new TestCase.Input(each.getKey(), each.getValue().asText()))
            .toList();
    String program = test.path("program").asText();
    String note =
        test.hasNonNull("fault")
            ? "faults: " + test.path("fault").asText()
            : test.hasNonNull("reason")
                ? program + ": " + test.path("reason").asText()
                : program.equals("finding") ? "shows a finding" : "";
    return new TestCase(
        number,
        test.path("id").asText(),
        name(),
        InputDisplay.of(values),
        isJava() ? test.at("/inputs/source").asText() : "",
        !test.hasNonNull("fault") && program.endsWith("compared"),
        note);
  }

  Path folder() {
    return folder;
  }

  /** A member of {@code result.json}. */
  JsonNode get(String member) {
    return result.path(member);
  }

  boolean isJava() {
    return get("language").asText().equals("java");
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

  /** By file, the hash of what was tested. A Java result's own hash is that of class files. */
  Map<String, String> hashes() {
    Map<String, String> hashes = new HashMap<>(outline.map(Outline::sources).orElse(Map.of()));
    Stream.of(get("sourceHash"), inputs.path("sourceHash"))
        .filter(hash -> hash.isTextual() && !isJava())
        .findFirst()
        .ifPresent(hash -> hashes.put(file(), hash.asText()));
    return hashes;
  }

  /** The folders from which the result's relative paths may start, the most likely first. */
  List<Path> roots() {
    Path here = Path.of("");
    return Stream.of(
            outline.map(each -> ProjectFiles.real(folder).resolve(each.root())),
            Optional.ofNullable(inputs.at("/settings/folder").textValue())
                .map(stored -> GeneratedFrom.of(stored, inputsFolder).folder()),
            Optional.of(here),
            Optional.of(here.resolve("src/main/java")).filter(_ -> isJava()))
        .flatMap(Optional::stream)
        .toList();
  }

  Collection<TestCase> tests() {
    return tests.values();
  }

  /** The tests of a name, or of an array of names. */
  Stream<TestCase> tests(JsonNode names) {
    return (names.isArray() ? names.valueStream() : Stream.of(names))
        .flatMap(name -> Stream.ofNullable(tests.get(name.asText())));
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
    if (!function().isEmpty()) {
      option(options, "scope", inputs.at("/settings/scope"));
    }
    inputs
        .at("/settings/others")
        .asText()
        .lines()
        .forEach(each -> options.add("--with " + CharacterText.shellWord(each)));
    if (inputs.at("/settings/wrap").asBoolean()) {
      options.add("--wrap");
    }
    if (get("missingProtection").isArray()) {
      options.add("--allow-uncontained");
    }
    JsonNode flags =
        isJava()
            ? ResultFolder.optionalJson(folder.resolve(StoredClass.FILE_NAME)).path("classPath")
            : inputs.path("flags");
    return new Coverage.Run(
        function(),
        file,
        get("tool").path("version").asText(),
        String.join(" ", options),
        flags.isArray()
            ? flags.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "))
            : "not recorded",
        (int) tests().stream().filter(TestCase::inSuite).count());
  }

  private static void option(List<String> options, String name, JsonNode value) {
    if (!value.asText("").isEmpty()) {
      options.add("--" + name + " " + value.asText());
    }
  }
}
