import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the code bases of {@code firmware.json} as projects. Run through {@code
 * benchmarks/firmware}.
 */
@NullMarked
public final class Firmware {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path root;
  private final Path copies;
  private final Path scratch;
  private int targets;
  private int decided;
  private int unsupported;
  private boolean failed;

  private Firmware(Path root, Path copies, Path scratch) {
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
          "usage: benchmarks/firmware --folder COPIES [--only NAME] [--keep OUT] [--write]");
      System.exit(2);
    }
    Optional<Path> keep = option(given, "--keep").map(Path::of);
    Path scratch =
        keep.isPresent()
            ? Files.createDirectories(keep.get()).toAbsolutePath()
            : Files.createTempDirectory("farkas-firmware");
    Firmware benchmark = new Firmware(root, Path.of(copies.orElseThrow()), scratch);
    String table = benchmark.table(option(given, "--only").orElse(""));
    System.out.println(table);
    if (given.contains("--write")) {
      Results.writeSectionOf(root.resolve("docs/firmware.md"), "figures", table);
    }
    System.exit(benchmark.failed ? 1 : 0);
  }

  private static Optional<String> option(List<String> arguments, String name) {
    return arguments.stream().dropWhile(each -> !each.equals(name)).skip(1).findFirst();
  }

  private String table(String only) throws Exception {
    StringBuilder table =
        new StringBuilder(
            "One run each, on %d processors.%n%n"
                .formatted(Runtime.getRuntime().availableProcessors()));
    Results.header(
        table,
        "code base | kind | functions | targets | in suite | infeasible | not in suite | open | of"
            + " those, unsupported | suites | seconds");
    for (JsonNode entry : JSON.readTree(root.resolve("benchmarks/firmware.json").toFile())) {
      if (entry.get("repository").asText().contains(only)) {
        row(table, entry, prepared(entry));
      }
    }
    return table
        + String.format(
            Locale.ROOT,
            "%nIn a suite or infeasible: %d of %d targets (%.1f %%). Open as unsupported: %d (%.1f"
                + " %%).%n",
            decided,
            targets,
            100.0 * decided / targets,
            unsupported,
            100.0 * unsupported / targets);
  }

  /** A copy of the code base with the repositories that it uses, and a compilation database. */
  private Path prepared(JsonNode entry) throws Exception {
    Path original = copies.resolve(entry.get("repository").asText());
    Path copy = Files.createTempDirectory(scratch, original.getFileName() + "-");
    run("cp", "-R", original + "/.", copy).decided();
    for (JsonNode used : entry.path("uses")) {
      run("cp", "-R", copies.resolve(used.get("repository").asText()), copy).decided();
    }
    for (Map.Entry<String, JsonNode> file : entry.path("copy").properties()) {
      Files.copy(copy.resolve(file.getKey()), copy.resolve(file.getValue().asText()));
    }
    List<Map<String, String>> database = new ArrayList<>();
    for (Map.Entry<String, JsonNode> module : entry.get("modules").properties()) {
      String file = module.getKey();
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(copy.resolve(file)));
      if (!HexFormat.of().formatHex(hash).equals(module.getValue().asText())) {
        throw new IllegalStateException(original + " has another version of " + file);
      }
      database.add(
          Map.of(
              "directory",
              copy.toString(),
              "file",
              file,
              "command",
              entry.get("command").asText() + " -c " + file));
    }
    JSON.writeValue(copy.resolve("compile_commands.json").toFile(), database);
    return copy;
  }

  private void row(StringBuilder table, JsonNode entry, Path copy) throws Exception {
    Path out = copy.resolve("farkas-out");
    Measured generated = run(root.resolve("farkas"), "generate", copy, "--out", out);
    Files.writeString(copy.resolve("farkas-out.txt"), generated.output());
    JsonNode project = JSON.readTree(out.resolve("project.json").toFile());
    JsonNode counts = project.get("targets");
    int inSuite = counts.get("covered").asInt() - counts.get("notInSuite").asInt();
    int lacking =
        (int)
            project.findValues("gaps").stream()
                .flatMap(JsonNode::valueStream)
                .filter(
                    gap ->
                        gap.get("verdict").asText().equals("open")
                            && gap.path("reason").asText().startsWith("unsupported"))
                .count();
    // Exit code 1 says only that targets are open.
    boolean passes =
        generated.exit() <= 1 && run("make", "-C", out.resolve("tests"), "test").exit() == 0;
    targets += counts.get("total").asInt();
    decided += inSuite + counts.get("infeasible").asInt();
    unsupported += lacking;
    failed |= !passes;
    Results.row(
        table,
        entry.get("repository").asText(),
        entry.get("kind").asText(),
        project.get("files").valueStream().mapToInt(file -> file.path("functions").size()).sum(),
        counts.get("total"),
        inSuite,
        counts.get("infeasible"),
        counts.get("notInSuite"),
        counts.get("open"),
        lacking,
        passes ? "pass" : "fail",
        generated.seconds());
  }

  private Measured run(Object... command) throws Exception {
    return Measured.timed(Stream.of(command).map(Object::toString).toList(), scratch);
  }
}
