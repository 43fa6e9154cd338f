import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the functions of {@code cpp.json}, builds their suites, and compares the verdicts with
 * llvm-cov. Run through {@code benchmarks/cpp-public}.
 */
@NullMarked
public final class CppPublic {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String OPTIONS =
      "--criterion branch,condition --scope function --budget 30s";

  private final Path root;
  private final Path copies;
  private final Path scratch;
  private final StringBuilder table = new StringBuilder();
  private final Map<String, Integer> sums = new HashMap<>();

  private CppPublic(Path root, Path copies, Path scratch) {
    this.root = root;
    this.copies = copies;
    this.scratch = scratch;
  }

  public static void main(String[] arguments) throws Exception {
    Path root = Path.of(arguments[0]).toAbsolutePath();
    List<String> given = List.of(arguments);
    Optional<String> copies = option(given, "--folder");
    if (copies.isEmpty()) {
      System.err.println(
          "usage: benchmarks/cpp-public --folder COPIES [--only REGEX] [--keep OUT] [--write]");
      System.exit(2);
    }
    Optional<Path> keep = option(given, "--keep").map(Path::of);
    Path scratch =
        keep.isPresent()
            ? Files.createDirectories(keep.get()).toAbsolutePath()
            : Files.createTempDirectory("farkas-cpp");
    CppPublic benchmark = new CppPublic(root, Path.of(copies.orElseThrow()), scratch);
    String table = benchmark.table(option(given, "--only").orElse(""));
    System.out.println(table);
    if (given.contains("--write")) {
      Results.writeSectionOf(root.resolve("docs/cpp.md"), "figures", table);
    }
    System.exit(benchmark.sum("failed") + benchmark.sum("differing") > 0 ? 1 : 0);
  }

  private static Optional<String> option(List<String> arguments, String name) {
    return arguments.stream().dropWhile(each -> !each.equals(name)).skip(1).findFirst();
  }

  private int sum(String name) {
    return sums.getOrDefault(name, 0);
  }

  private int add(String name, long count) {
    sums.merge(name, (int) count, Integer::sum);
    return (int) count;
  }

  private String table(String only) throws Exception {
    Results.header(
        table,
        "project | function | branch targets | in suite | infeasible | not in suite | open |"
            + " suite");
    for (JsonNode project : JSON.readTree(root.resolve("benchmarks/cpp.json").toFile())) {
      for (JsonNode file : project.get("files")) {
        for (JsonNode function : file.get("functions")) {
          if (function.asText().matches(".*(" + only + ").*")) {
            measure(project, file, function.asText());
          }
        }
      }
    }
    int confirmed = sum("inSuite") + sum("infeasible");
    int decided = confirmed + sum("notInSuite");
    return table
        + String.format(
            Locale.ROOT,
            "%nDecided: %d of %d branch targets (%.1f %%). In a suite or infeasible: %d (%.1f %%)."
                + " Crashes and failing suites: %d.%nllvm-cov differs on %d of %d compared lines;"
                + " %d more lines cannot be compared. One run each, on %d processors.%n",
            decided,
            sum("targets"),
            100.0 * decided / sum("targets"),
            confirmed,
            100.0 * confirmed / sum("targets"),
            sum("failed"),
            sum("differing"),
            sum("compared"),
            sum("incomparable"),
            Runtime.getRuntime().availableProcessors());
  }

  /** The source file, in a copy of its project that also has the manifest's own headers. */
  private Path prepared(JsonNode project, JsonNode file, Path copy) throws Exception {
    if (!Files.exists(copy)) {
      run(
          scratch,
          "cp",
          "-R",
          copies.resolve(project.get("repository").asText()).toAbsolutePath(),
          copy);
      for (Map.Entry<String, JsonNode> added : project.path("add").properties()) {
        Files.writeString(copy.resolve(added.getKey()), added.getValue().asText());
      }
    }
    Path source = copy.resolve(file.get("path").asText());
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(source));
    if (!HexFormat.of().formatHex(hash).equals(file.get("sha256").asText())) {
      throw new IllegalStateException("the manifest names another version of " + source);
    }
    return source;
  }

  private void measure(JsonNode project, JsonNode file, String function) throws Exception {
    String name = project.get("repository").asText().replaceFirst(".*/", "");
    Path copy = scratch.resolve(name);
    Path source = prepared(project, file, copy);
    Path out = Files.createTempDirectory(scratch, function.replaceAll("\\W+", "_") + "-");
    List<Object> command = new ArrayList<>(List.of(root.resolve("farkas"), "generate", source));
    command.addAll(List.of(OPTIONS.split(" ", -1)));
    command.addAll(List.of("--function", function, "--out", out, "--"));
    project.get("flags").forEach(each -> command.add(each.asText()));
    Measured generated = run(copy, command.toArray());
    Files.writeString(out.resolve("output.txt"), generated.output());
    Optional<Path> result = find(out, "result.json");
    JsonNode json = result.isPresent() ? JSON.readTree(result.get().toFile()) : JSON.nullNode();
    Optional<Path> suite = find(out, ".cpp");
    // Exit code 1 says only that targets are open.
    boolean passes =
        generated.exit() <= 1
            && json.path("replayMismatches").isEmpty()
            && suite.isPresent()
            && passes(suite.get(), "g++")
            && passes(suite.get(), "clang++-19 -fprofile-instr-generate -fcoverage-mapping");
    add("failed", passes ? 0 : 1);
    if (passes) {
      compare(json, branchCounts(suite.orElseThrow(), source), function);
    }
    List<JsonNode> targets = items(json, "decision|case");
    Results.row(
        table,
        name + (project.get("embedded").asBoolean() ? " (embedded)" : ""),
        "`" + function.replaceFirst("^[a-z]\\w*::", "").replaceFirst("\\(.*", "") + "`",
        add("targets", targets.size()),
        add("inSuite", targets.stream().filter(CppPublic::inSuite).count()),
        add("infeasible", count(targets, "infeasible")),
        add(
            "notInSuite",
            count(targets, "covered") - targets.stream().filter(CppPublic::inSuite).count()),
        count(targets, "open"),
        passes ? "passes" : "fails");
  }

  private static Optional<Path> find(Path folder, String suffix) throws Exception {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(each -> each.toString().endsWith(suffix)).findFirst();
    }
  }

  private static List<JsonNode> items(JsonNode result, String kinds) {
    return result
        .path("items")
        .valueStream()
        .filter(it -> it.get("kind").asText().matches(kinds))
        .toList();
  }

  private static long count(List<JsonNode> items, String verdict) {
    return items.stream().filter(each -> each.get("verdict").asText().equals(verdict)).count();
  }

  private static boolean inSuite(JsonNode item) {
    return item.get("verdict").asText().equals("covered") && !item.path("notInSuite").asBoolean();
  }

  /** Builds a suite with the command in its second line, and runs it. */
  private boolean passes(Path suite, String compiler) throws Exception {
    String build = Files.readAllLines(suite).get(1).replaceFirst("// +g\\+\\+", "");
    String script =
        "%s%s && LLVM_PROFILE_FILE=%%p.profraw ./%s".formatted(compiler, build, program(suite));
    return run(suite.resolveSibling("."), "sh", "-c", script).exit() == 0;
  }

  private static String program(Path suite) {
    return String.valueOf(suite.getFileName()).replaceFirst("\\.cpp$", "");
  }

  /** By line of the source, whether llvm-cov saw each outcome of a condition. */
  private Map<Integer, List<Boolean>> branchCounts(Path suite, Path source) throws Exception {
    String script =
        "llvm-profdata-19 merge -o all.profdata *.profraw && llvm-cov-19 export -format=lcov"
            + " -instr-profile all.profdata "
            + program(suite);
    Map<Integer, List<Boolean>> taken = new HashMap<>();
    boolean own = false;
    for (String line :
        run(suite.resolveSibling("."), "sh", "-c", script).output().lines().toList()) {
      if (line.startsWith("SF:")) {
        own = line.endsWith("/" + source.getFileName());
      } else if (own && line.startsWith("BRDA:")) {
        String[] parts = line.substring("BRDA:".length()).split(",", -1);
        taken
            .computeIfAbsent(Integer.valueOf(parts[0]), _ -> new ArrayList<>())
            .add(!parts[3].matches("0|-"));
      }
    }
    return taken;
  }

  /**
   * llvm-cov's branches are outcomes of conditions. A line is compared if both tools find the same
   * number of them; a case label has one, which llvm-cov lists first.
   */
  private void compare(JsonNode result, Map<Integer, List<Boolean>> taken, String function) {
    Map<Integer, List<JsonNode>> lines =
        items(result, "condition|case").stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.get("line").asInt(), TreeMap::new, Collectors.toList()));
    lines.forEach(
        (line, items) -> {
          List<Boolean> theirs = taken.getOrDefault(line, List.of());
          boolean label = items.size() == 1 && theirs.size() == 2;
          if (!label && theirs.size() != items.size()) {
            add("incomparable", 1);
            System.err.printf("%s: line %d cannot be compared%n", function, line);
            return;
          }
          add("compared", 1);
          long seen = theirs.stream().limit(items.size()).filter(each -> each).count();
          if (seen != items.stream().filter(CppPublic::inSuite).count()) {
            add("differing", 1);
            System.err.printf("%s: llvm-cov differs in line %d%n", function, line);
          }
        });
  }

  private Measured run(Path folder, Object... command) throws Exception {
    return Measured.timed(
        Stream.concat(Stream.of("env", "-C", folder), Stream.of(command))
            .map(Object::toString)
            .toList(),
        scratch);
  }
}
