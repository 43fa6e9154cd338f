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
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.jvm.JavaInput;
import org.farkas.base.Budget;
import org.farkas.job.output.ResultFolders;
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

  /**
   * Makes a text the C file, generates for it into {@link #results()}, and returns the exit code. A
   * run of chosen functions starts with an empty folder, unless it resumes.
   */
  protected int generate(String text, String... options) throws IOException {
    if (Stream.of(options).anyMatch(it -> it.matches("--(all|function(=.*)?)"))
        && !List.of(options).contains("--resume")) {
      deleteResults();
    }
    List<String> arguments = new ArrayList<>(List.of("generate", source(text).toString()));
    arguments.addAll(List.of("--out", results().toString(), "--force"));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  /** Deletes {@link #results()}, so that the next run keeps no tests or options. */
  protected void deleteResults() throws IOException {
    if (Files.exists(results())) {
      try (Stream<Path> all = Files.walk(results())) {
        for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }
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

  /** The result of a class, or of the file with a function. It must be of the published form. */
  protected JsonNode result(String unit) throws IOException {
    return result(results(), unit);
  }

  public static JsonNode result(Path results, String unit) throws IOException {
    Path own = results.resolve(unit).resolve("result.json");
    Path file =
        Files.exists(own) ? own : functionFolder(results, unit).resolveSibling("result.json");
    JsonNode result = StoredJson.mapper().readTree(file.toFile());
    assertThat(JsonSchema.validate(Path.of(SCHEMA), result)).isEmpty();
    return result;
  }

  /** The folder with the stored inputs and the certificates of a C or C++ function. */
  protected Path functionFolder(String function) {
    return functionFolder(results(), function);
  }

  public static Path functionFolder(Path results, String function) {
    List<Path> found = functionFolders(results).filter(it -> it.endsWith(function)).toList();
    assertThat(found).as("the folders of %s in %s", function, results).hasSize(1);
    return found.getFirst();
  }

  private static Stream<Path> functionFolders(Path results) {
    return ResultFolders.in(results.resolve("modules")).stream()
        .flatMap(it -> ResultFolders.in(it).stream());
  }

  /** The C and C++ functions that were searched, in the order of their names. */
  protected List<String> units() {
    return functionFolders(results()).map(it -> it.getFileName().toString()).sorted().toList();
  }

  /** The C suite of the file with a function. */
  protected String suite(String function) throws IOException {
    Path module = functionFolder(function).getParent().getFileName();
    return Files.readString(results().resolve("tests/test_%s.c".formatted(module)));
  }

  /** The same, followed by its own header, where the stubs of a long suite are. */
  protected String suiteAndHeader(String function) throws IOException {
    Path module = functionFolder(function).getParent().getFileName();
    Path header = results().resolve("tests/test_%s.h".formatted(module));
    return suite(function) + (Files.exists(header) ? Files.readString(header) : "");
  }

  /** The text of those tests in a C suite that are named after a function. There must be one. */
  protected String testsOf(String function) throws IOException {
    List<String> tests =
        Pattern.compile("(?ms)^static void test_%s(_\\w+)?\\(void\\)$.*?^}$".formatted(function))
            .matcher(suite(function))
            .results()
            .map(MatchResult::group)
            .toList();
    assertThat(tests).as("the tests of %s", function).isNotEmpty();
    return String.join("\n", tests);
  }

  /** The items of a result that lie in the body of a function. */
  public static List<JsonNode> itemsOf(JsonNode result, String function) {
    return result
        .get("items")
        .valueStream()
        .filter(item -> item.get("function").asText().equals(function))
        .toList();
  }

  /** The targets that are not covered: text, outcome, verdict. */
  public static List<String> notCovered(JsonNode result) {
    return notCoveredAmong(result.get("items"));
  }

  /** The same for the targets in the body of one function. */
  protected List<String> notCoveredOf(String function) throws IOException {
    return notCoveredAmong(itemsOf(result(function), function));
  }

  private static List<String> notCoveredAmong(Iterable<JsonNode> items) {
    List<String> found = new ArrayList<>();
    for (JsonNode item : items) {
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
   * Generates for all functions of a text; the targets that are not covered, each after the name of
   * its function. All tests must stand in the test programs as they should.
   */
  protected List<String> notCoveredIn(String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--all"));
    all.addAll(List.of(options));
    if (!all.contains("--budget")) {
      all.addAll(1, List.of("--budget", "10s"));
    }
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isLessThan(2);
    JsonNode result = result("modules/unit");
    for (JsonNode test : result.get("tests")) {
      assertThat(test.get("program").asText()).as(test.toString()).isIn("compared", "finding");
    }
    return notCoveredByFunction(result);
  }

  /** The targets that are not covered, each after the name of its function. */
  public static List<String> notCoveredByFunction(JsonNode result) {
    return result
        .get("items")
        .valueStream()
        .filter(item -> !item.get("verdict").asText().equals("covered"))
        .sorted(Comparator.comparing(item -> item.get("function").asText()))
        .map(
            item ->
                "%s: %s %s %s"
                    .formatted(
                        item.get("function").asText(),
                        item.get("text").asText(),
                        item.get("outcome").asText(),
                        item.get("verdict").asText()))
        .toList();
  }
}
