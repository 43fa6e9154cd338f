package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The output folder of a C or C++ run, in the formats of docs/formats. Any part may be missing.
 *
 * @param summary its {@code project.json}
 */
@NullMarked
public record NativeResults(Path project, Path out, JsonNode summary) {
  public static NativeResults read(Path project, Path out) throws IOException {
    return new NativeResults(project, out, json(out.resolve("project.json")));
  }

  Optional<Suite> suite(CompileEntry entry) {
    return summary
        .path("files")
        .valueStream()
        .filter(module -> fileOf(module).equals(entry.file()) && module.hasNonNull("suite"))
        .map(module -> new Suite(out.resolve(module.path("suite").asText())))
        .findFirst();
  }

  /** Returns all delivered suites. A library without tests has none. */
  public List<Suite> suites() {
    return Stream.of("libraries", "files")
        .flatMap(it -> summary.path(it).valueStream())
        .filter(module -> module.hasNonNull("suite"))
        .filter(module -> !module.has("blockingType") || !module.path("passed").isEmpty())
        .map(module -> new Suite(out.resolve(module.path("suite").asText())))
        .distinct()
        .toList();
  }

  /** Returns the suites that test functions of a file. A header can have several. */
  public List<Suite> suitesFor(Path file) {
    return summary
        .path("files")
        .valueStream()
        .filter(module -> module.hasNonNull("suite"))
        .filter(
            module ->
                module.path("functions").valueStream().anyMatch(each -> fileOf(each).equals(file)))
        .map(module -> new Suite(out.resolve(module.path("suite").asText())))
        .toList();
  }

  /** Returns the number of tests in the suites; nothing if the run did not finish. */
  public Optional<Integer> tests() {
    Stream<JsonNode> modules = summary.path("files").valueStream();
    return summary.isMissingNode()
        ? Optional.empty()
        : Optional.of(modules.mapToInt(module -> module.path("tests").asInt()).sum());
  }

  int topFindings(List<Path> files) {
    Stream<JsonNode> findings = summary.path("findings").valueStream();
    return (int)
        findings
            .filter(each -> each.path("rank").asInt() == 1 && files.contains(fileOf(each)))
            .count();
  }

  /** Returns the {@code result.json} of each module. */
  public List<JsonNode> functions() throws IOException {
    List<JsonNode> results = new ArrayList<>();
    if (summary.isMissingNode() || !Files.isDirectory(out.resolve("modules"))) {
      return results;
    }
    try (Stream<Path> found =
        Files.find(out.resolve("modules"), 2, (path, _) -> path.endsWith("result.json"))) {
      for (Path result : found.sorted().toList()) {
        results.add(json(result));
      }
    }
    return results;
  }

  public List<MeasuredFile.Target> targets(MeasuredFile file, boolean suitePasses)
      throws IOException {
    // Several modules may have a target of a template. It counts once, and a test of any covers it.
    Map<String, MeasuredFile.Target> targets = new LinkedHashMap<>();
    for (JsonNode result : functions()) {
      for (JsonNode item : result.path("items")) {
        if (fileOf(item).equals(file.path())) {
          targets.merge(
              item.path("key").asText(result.at("/unit/file").asText() + item.path("id")),
              target(item, suitePasses),
              (one, other) -> one.decided() || other.unsupported() ? one : other);
        }
      }
    }
    return List.copyOf(targets.values());
  }

  private static MeasuredFile.Target target(JsonNode item, boolean suitePasses) {
    String verdict = item.path("verdict").asText();
    boolean inSuite = verdict.equals("covered") && !item.hasNonNull("notInSuite");
    boolean existing = item.path("byExistingTests").asBoolean();
    return new MeasuredFile.Target(
        item.path("line").asInt(),
        verdict.equals("infeasible") || existing || (inSuite && suitePasses),
        existing,
        item.path("reasonKind").asText().equals("unsupported"));
  }

  public Path fileOf(JsonNode node) {
    return project.resolve(node.path("file").asText()).normalize();
  }

  static JsonNode json(Path file) throws IOException {
    return Files.exists(file)
        ? new ObjectMapper().readTree(file.toFile())
        : MissingNode.getInstance();
  }
}
