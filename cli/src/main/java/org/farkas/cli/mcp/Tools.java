package org.farkas.cli.mcp;

import io.modelcontextprotocol.spec.McpSchema;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.farkas.app.questions.Jobs;
import org.farkas.app.questions.OpenProject;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/** The four tools. They share one open project, so they take turns. */
@NullMarked
public final class Tools {
  /** The default time for the search of a line. */
  public static final long SEARCH_MILLIS = 10_000;

  private static final long COMPARISON_MILLIS = 120_000;
  private static final int MAX_SECONDS = 3_600;
  private static final int MAX_CODE_LENGTH = 100_000;

  private static final Map<String, Object> FILE =
      text("A source file, as a path from the root of the project.");

  static final List<McpSchema.Tool> ALL =
      List.of(
          tool(
              "gaps",
              "Lists the coverage targets of a file that its tests miss, and why. Start here.",
              Map.of("file", FILE),
              Map.of("fromLine", number("The nextLine of an earlier answer.", Integer.MAX_VALUE))),
          tool(
              "reach",
              "For each target of a line: a test that has passed on the real code, a checked proof"
                  + " that no input reaches it, or why it stays open. To keep new tests, apply the"
                  + " patch of the answer.",
              Map.of("file", FILE, "line", number("Counted from 1.", Integer.MAX_VALUE)),
              Map.of("seconds", number("Time for the search (default: 10).", MAX_SECONDS))),
          tool(
              "judge",
              "Runs a test that you wrote in the suite of a file. Says whether it passes, and which"
                  + " targets and mutants the suite gains or loses. A test with the name of an"
                  + " existing one replaces it. To keep it, apply the patch of the answer.",
              Map.of(
                  "file",
                  FILE,
                  "test",
                  text(
                      "The code of one test in the style of that suite. Helpers and imports may"
                          + " stand before it.")),
              Map.of()),
          tool(
              "compare",
              "Compares each changed function of the work tree with its old version: gives an input"
                  + " on which they differ, or proves that they behave alike.",
              Map.of(),
              Map.of(
                  "old",
                  text("A Git revision (default: HEAD). main... means the merge base with main."),
                  "function",
                  text("Compare only this function or method."),
                  "seconds",
                  number("Time for all functions (default: 120).", MAX_SECONDS))));

  private final Supplier<OpenProject> opening;
  private final BiFunction<Budget, Consumer<String>, Jobs> jobs;
  private OpenProject project;

  /**
   * Opens the project.
   *
   * @param jobs makes those of one call, from its budget and a listener for its progress
   */
  public Tools(Supplier<OpenProject> opening, BiFunction<Budget, Consumer<String>, Jobs> jobs) {
    this.opening = opening;
    this.jobs = jobs;
    this.project = opening.get();
  }

  private static Map<String, Object> text(String description) {
    return Map.of("type", "string", "maxLength", MAX_CODE_LENGTH, "description", description);
  }

  private static Map<String, Object> number(String description, int most) {
    return Map.of("type", "integer", "minimum", 1, "maximum", most, "description", description);
  }

  private static McpSchema.Tool tool(
      String name, String description, Map<String, Object> required, Map<String, Object> optional) {
    Map<String, Object> all = new TreeMap<>(required);
    all.putAll(optional);
    return McpSchema.Tool.builder(
            name,
            Map.of(
                "type",
                "object",
                "properties",
                all,
                "required",
                new TreeSet<>(required.keySet()),
                "additionalProperties",
                false))
        .description(description)
        // Every tool may run the project's build, whose scripts can do anything.
        .annotations(McpSchema.ToolAnnotations.builder().readOnlyHint(false).build())
        .build();
  }

  /** Answers a call whose arguments fit the schema of its tool. */
  synchronized Record call(
      String tool, Map<String, Object> arguments, Budget budget, Consumer<String> statuses) {
    project = project.orIfOptionsDiffer(opening.get());
    Jobs own = jobs.apply(budget, statuses);
    String file = String.valueOf(arguments.get("file"));
    return switch (tool) {
      case "gaps" -> project.gaps(file, (int) number(arguments, "fromLine", 1), own);
      case "reach" ->
          project.reach(
              file, (int) number(arguments, "line", 1), millis(arguments, SEARCH_MILLIS), own);
      case "judge" -> project.judge(file, String.valueOf(arguments.get("test")), own);
      case "compare" ->
          project.compare(
              String.valueOf(arguments.getOrDefault("old", "HEAD")),
              Stream.ofNullable(arguments.get("function")).map(String::valueOf).toList(),
              millis(arguments, COMPARISON_MILLIS),
              own);
      default -> throw new IllegalArgumentException("no tool: " + tool);
    };
  }

  /** Waits for the end of the running call, which then has deleted its files and processes. */
  synchronized void awaitCall() {
    // Getting the lock is all that it takes.
  }

  private static long number(Map<String, Object> arguments, String name, long otherwise) {
    return arguments.get(name) instanceof Number given ? given.longValue() : otherwise;
  }

  private static long millis(Map<String, Object> arguments, long otherwise) {
    return 1_000 * number(arguments, "seconds", otherwise / 1_000);
  }
}
