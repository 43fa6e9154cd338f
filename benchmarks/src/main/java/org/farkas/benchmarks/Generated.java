package org.farkas.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.json.ResultReader;

/**
 * One run of {@code farkas generate} on one function. It has a new output folder, because Farkas
 * would keep the tests and options of an earlier run.
 *
 * @param folder the output folder
 * @param seconds of the whole command
 */
public record Generated(Path root, Path folder, JsonNode result, double seconds) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Assumptions that bound something: lengths, shapes, numbers of calls. */
  private static final Set<String> BOUNDS =
      Set.of(
          "CAPACITY",
          "STRING_CAPACITY",
          "OBJECT_START",
          "POINTER_DEPTH",
          "NO_SHARING",
          "DECLARED_ARRAY",
          "RANGE",
          "NOT_NULL",
          "CALLS");

  /**
   * @throws IOException if the command fails: the time of such a run is no figure
   */
  public static Generated of(
      Path root, Path scratch, Path file, String function, List<String> options)
      throws IOException, InterruptedException {
    Path out = Files.createTempDirectory(scratch, "out");
    List<String> arguments =
        new ArrayList<>(
            List.of("generate", file.toString(), "--function", function, "--out", out.toString()));
    arguments.addAll(options);
    Measured run = farkas(root, arguments, scratch);
    Optional<JsonNode> result = run.exit() > 1 ? Optional.empty() : resultIn(out);
    if (result.isEmpty()) {
      throw new IOException("%s: exit code %d: %s".formatted(function, run.exit(), run.output()));
    }
    return new Generated(root, out, result.get(), run.seconds());
  }

  /** Reads the result of the only source file in an output folder. */
  static Optional<JsonNode> resultIn(Path out) {
    return ResultFolders.holding(out.resolve(ResultFolders.MODULES), "result.json").stream()
        .findFirst()
        .map(module -> ResultReader.tree(module.resolve("result.json")));
  }

  private static Measured farkas(Path root, List<String> arguments, Path scratch)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(root.resolve("farkas").toString());
    command.addAll(arguments);
    return Measured.timed(command, scratch);
  }

  /** How many are {@code covered}, {@code infeasible} or {@code open}, or the {@code total}. */
  public int targets(String kind) {
    return result.required("targets").required(kind).asInt();
  }

  /** The four of them, as cells of a table. */
  public String verdicts() {
    return "%d | %d | %d | %d"
        .formatted(targets("total"), targets("covered"), targets("infeasible"), targets("open"));
  }

  public long peakMebibytes() {
    return result.requiredAt("/effort/peakMemoryBytes").asLong() >> 20;
  }

  /** The most nodes that a refinement's model had. */
  public int largestModel() {
    return result.requiredAt("/effort/refinement/largestModel").asInt();
  }

  /** Which bounds its certificates assume and what {@code certify} says, as cells of a table. */
  public String certified() throws IOException, InterruptedException {
    if (targets("infeasible") == 0) {
      return "- | -";
    }
    Set<String> kinds = new TreeSet<>();
    try (Stream<Path> files = Files.walk(folder.resolve(ResultFolders.MODULES))) {
      for (Path file : files.filter(it -> it.getParent().endsWith("certificates")).toList()) {
        JSON.readTree(file.toFile())
            .required("assumptions")
            .forEach(each -> kinds.add(each.required("kind").asText()));
      }
    }
    kinds.retainAll(BOUNDS);
    int code = farkas(root, List.of("certify", folder.toString()), folder.getParent()).exit();
    return (kinds.isEmpty() ? "none" : String.join(", ", kinds))
        + " | "
        + switch (code) {
          case 0 -> "confirmed";
          case 1 -> "not confirmed";
          default -> "exit code " + code;
        };
  }
}
