package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.jvm.JavaInput;
import org.farkas.base.Budget;
import org.farkas.replay.store.StoredJson;
import org.farkas.report.console.Style;
import org.farkas.report.json.JsonSchema;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** The whole command line on C files in a temporary folder, and what it says and leaves there. */
@InTier(Tier.GATE)
public abstract class CommandLineFixture {
  /**
   * What the methods here return if {@code generate} exits with 0, but reports open targets or
   * untested code. So a test that expects 0 also checks that nothing is left.
   */
  public static final int ZERO_WITH_GAPS = -1;

  private static final String SCHEMA = "../docs/formats/result.schema.json";

  @TempDir protected Path folder;

  /** What the last command printed. */
  protected final StringWriter out = new StringWriter();

  /** What the last command said beside it. */
  protected final StringWriter errors = new StringWriter();

  private final long mostMillis;
  private boolean unstrengthened;
  private boolean withoutLibrarySearch;

  protected CommandLineFixture() {
    this(120_000);
  }

  /**
   * For longer commands.
   *
   * @param mostMillis real time for the parts of a command that do not count work
   */
  protected CommandLineFixture(long mostMillis) {
    this.mostMillis = mostMillis;
  }

  @BeforeEach
  void readAnnotations(TestInfo test) {
    unstrengthened = has(test, Unstrengthened.class);
    withoutLibrarySearch = has(test, WithoutLibrarySearch.class);
  }

  private boolean has(TestInfo test, Class<? extends Annotation> annotation) {
    return getClass().isAnnotationPresent(annotation)
        || test.getTestMethod().orElseThrow().isAnnotationPresent(annotation);
  }

  /**
   * Runs a command and returns its exit code. {@code generate} uses counted work, and otherwise has
   * the defaults that users get, unless the test is {@link Unstrengthened} or {@link
   * WithoutLibrarySearch}.
   */
  protected int farkas(List<String> arguments) {
    List<String> counted = new ArrayList<>(arguments);
    if (counted.indexOf("generate") == 0) {
      if (!counted.contains("--deterministic")) {
        counted.add(1, "--deterministic");
      }
      if (unstrengthened) {
        counted.add(1, "--strengthen=off");
      }
    }
    if (withoutLibrarySearch && mayStartLibrarySearch(arguments)) {
      counted.add(1, "--library=off");
    }
    return farkasInRealTime(counted);
  }

  /** Whether a command is for C or C++, and leaves {@code --library} at its default. */
  private static boolean mayStartLibrarySearch(List<String> arguments) {
    int pathIndex = arguments.indexOf("diff") == 0 ? 2 : 1;
    return arguments.size() > pathIndex
        && arguments.getFirst().matches("generate|diff")
        && arguments.stream().noneMatch(it -> it.matches("--(library|class)(=.*)?"))
        && !JavaInput.isJava(Path.of(arguments.get(pathIndex)));
  }

  /** Runs a command as given. The caller may only assert what holds under any load. */
  protected int farkasInRealTime(List<String> arguments) {
    out.getBuffer().setLength(0);
    errors.getBuffer().setLength(0);
    TerminalConsole console =
        new TerminalConsole(new PrintWriter(out), new PrintWriter(errors), Style.PLAIN, arguments);
    Budget whole = CountedWork.guarded(Budget.ofMillis(mostMillis));
    int code = Cli.run(arguments, console, ClangEngine::open, whole).code();
    assertThat(errors.toString()).doesNotContain("[step-failed]");
    boolean gaps = arguments.indexOf("generate") == 0 && reportsGaps(out.toString());
    return code == 0 && gaps ? ZERO_WITH_GAPS : code;
  }

  /** Whether the summary of a run without requirements names open targets or untested code. */
  protected static boolean reportsGaps(String summary) {
    return summary.contains("To enforce a minimum");
  }

  protected int farkas(String... arguments) {
    return farkas(List.of(arguments));
  }

  /** Makes a text the C file, generates for it into {@link #results()}; the exit code. */
  protected int generate(String text, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("generate", source(text).toString()));
    arguments.addAll(List.of("--out", results().toString(), "--force"));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  /** All that the last command said, to explain a failure. */
  protected String said() {
    return out + "" + errors;
  }

  protected Path source(String text) throws IOException {
    return Files.writeString(folder.resolve("unit.c"), text);
  }

  protected Path results() {
    return folder.resolve("out");
  }

  /** A unit's result, which must be of the published form. */
  protected JsonNode result(String unit) throws IOException {
    return result(results(), unit);
  }

  public static JsonNode result(Path results, String unit) throws IOException {
    JsonNode result =
        StoredJson.mapper().readTree(results.resolve(unit).resolve("result.json").toFile());
    assertThat(JsonSchema.validate(Path.of(SCHEMA), result)).isEmpty();
    return result;
  }

  /** The units that have results, in the order of their names. */
  protected List<String> units() throws IOException {
    try (Stream<Path> units = Files.list(results())) {
      return units.map(unit -> unit.getFileName().toString()).sorted().toList();
    }
  }

  protected String suite(String unit) throws IOException {
    return Files.readString(results().resolve("%s/tests/test_%s.c".formatted(unit, unit)));
  }

  /** The targets that are not covered: text, outcome, verdict. */
  public static List<String> notCovered(JsonNode result) {
    List<String> found = new ArrayList<>();
    for (JsonNode item : result.get("items")) {
      String verdict = item.get("verdict").asText();
      if (!verdict.equals("covered")) {
        found.add(item.get("text").asText() + " " + item.get("outcome").asText() + " " + verdict);
      }
    }
    return found;
  }

  /** The covered targets that the delivered suite does not show: text, outcome. */
  public static List<String> notInSuite(JsonNode result) {
    List<String> found =
        result
            .get("items")
            .valueStream()
            .filter(item -> item.path("notInSuite").asBoolean())
            .map(item -> item.get("text").asText() + " " + item.get("outcome").asText())
            .toList();
    assertThat(found).hasSize(result.at("/targets/notInSuite").asInt());
    return found;
  }

  /** The items other than the switch labels and function entries that MC/DC adds. */
  public static List<JsonNode> conditionItems(JsonNode result) {
    return result
        .get("items")
        .valueStream()
        .filter(item -> !List.of("case", "entry").contains(item.get("kind").asText()))
        .toList();
  }

  /**
   * Generates for all functions of a text; the targets that are not covered, each behind its unit's
   * name. All tests must stand in the test programs as they should.
   */
  protected List<String> notCoveredIn(String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--all"));
    all.addAll(List.of(options));
    if (!all.contains("--budget")) {
      all.addAll(1, List.of("--budget", "10s"));
    }
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isLessThan(2);
    List<String> found = new ArrayList<>();
    for (String unit : units()) {
      for (JsonNode test : result(unit).get("tests")) {
        assertThat(test.get("program").asText()).as(test.toString()).isIn("compared", "finding");
      }
      notCovered(result(unit)).forEach(target -> found.add(unit + ": " + target));
    }
    return found;
  }
}
