package org.farkas.library.text;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.text.CLexer;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.cpp.CppProgram;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.emit.frameworks.CatchStyle;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.frontend.clang.api.CppInterface;
import org.jspecify.annotations.NullMarked;

/**
 * The text of the suite of a C++ library, which is linked with its sources.
 *
 * @param isInternal whether it includes some of the sources instead, to call their internal code
 * @param framework GoogleTest, Catch2 or doctest; empty for a plain program
 * @param includes the public headers, after the standard ones
 * @param project the path of the project's root from the suite's folder, with a slash at its end
 * @param missing the symbols that no linked file defines, and that no test reaches
 */
@NullMarked
public record LinkedCppSuite(
    String unit,
    boolean isInternal,
    Optional<TestFramework> framework,
    String includes,
    String project,
    Collection<String> missing,
    CppStubs systemStubs) {
  private static final String QUIET =
      Stream.of(
              "deprecated-declarations",
              "unused-result",
              "unused-variable",
              "unused-but-set-variable")
          .map("#pragma GCC diagnostic ignored \"-W%s\"\n"::formatted)
          .collect(Collectors.joining());

  private static final String BEFORE_STUBS =
      """
      /* The library lacks these functions. No test calls them, but an initialiser may. */
      static bool farkas_runs_rows;
      static inline long farkas_stop_row() { if (farkas_runs_rows) std::abort(); return 0; }
      """;
  private static final String FUNCTION_STUB =
      """
      long farkas_missing%1$d() __asm__("%2$s");
      long farkas_missing%1$d() { return farkas_stop_row(); }
      """;

  /** Clang lets no function have the name of a class's table or type information. */
  private static final String TABLE_STUB =
      """
      extern "C" void farkas_missing%1$d() { std::abort(); }
      __asm__(".weak %2$s; .set %2$s, farkas_missing%1$d");
      """;

  private static final Pattern STUB = Pattern.compile("\\bfarkas_missing\\d+\\b");

  private static final String PROCESSES = "#include <sys/wait.h>\n#include <unistd.h>\n";

  /**
   * One test.
   *
   * @param id its name without {@code test_}; its first word is its group
   * @param alone whether it changes variables that no test can reset
   */
  public record Body(String id, String statements, boolean alone) {}

  public String fileName() {
    return "test_" + unit + ".cpp";
  }

  public Optional<CatchStyle> catchStyle() {
    return framework.filter(CatchStyle.class::isInstance).map(CatchStyle.class::cast);
  }

  public List<String> libraries() {
    List<String> ofFramework =
        catchStyle()
            .map(it -> it.libraries(false))
            .orElse(framework.isEmpty() ? List.of("-pthread") : CppProgram.GOOGLE_TEST);
    return Stream.concat(ofFramework.stream(), systemStubs.linkFlags().stream()).toList();
  }

  private String head() {
    return """
    /*
     * Tests of %2$s, written by Farkas.
     *
     * The expected values record what the code did when this file was generated.
     * A failing test means that the behaviour has changed, not that it is wrong.
     *
     * Build and run in this folder: make test_%1$s && ./test_%1$s
     */
    """
        .formatted(
            unit,
            isInternal
                ? "the internal code of a library"
                : "a library through its public interface");
  }

  private String stubs() {
    List<String> all = List.copyOf(missing);
    return all.stream()
            .map(it -> stub(it, all.indexOf(it) + 1))
            .collect(
                Collectors.joining(
                    "", all.isEmpty() ? "" : BEFORE_STUBS, all.isEmpty() ? "" : "\n"))
        + systemStubs.forSuite();
  }

  private static String stub(String symbol, int number) {
    return (symbol.startsWith("_ZT") ? TABLE_STUB : FUNCTION_STUB).formatted(number, symbol);
  }

  /** Whether a piece of a committed suite belongs to a stub. */
  public static boolean isStub(String piece) {
    return STUB.matcher(piece).find();
  }

  /** Whether it is the stub for a symbol that the library now defines, or no longer needs. */
  public boolean isStaleStub(String piece) {
    return isStub(piece)
        && piece.contains("__asm__")
        && Collections.disjoint(List.of(piece.split("[^\\w$]+", -1)), missing);
  }

  private String comparison() {
    if (catchStyle().isPresent()) {
      return "INFO(#call); EXPECT_STREQ(row_text(), expected)";
    }
    return framework.isPresent()
        ? "EXPECT_STREQ(row_text(), expected) << #call"
        : "farkas_check(farkas_same_text(row_text(), expected), __LINE__, #call, #expected,"
            + " farkas_got)";
  }

  /** The whole file. */
  public String text(CppInterface cpp, RowSheet sheet) {
    List<Body> tests =
        sheet.tables().stream()
            .map(it -> new Body(it.id(), RowSheet.indented(it.statements()), it.runsAlone()))
            .toList();
    String support =
        CppSupport.forRows(
            cpp,
            sheet,
            project,
            "farkas_calls();"
                + (missing.isEmpty() ? "" : " farkas_runs_rows = true;")
                + systemStubs.start(),
            comparison());
    boolean forks = tests.stream().anyMatch(Body::alone);
    String bodies = tests.stream().map(this::test).collect(Collectors.joining("\n"));
    String checks =
        catchStyle()
            .map(
                it ->
                    it.includes(false)
                        + "\n"
                        + PROCESSES
                        + "\n"
                        + CppSuite.resource("catch.cpp")
                        + (forks ? "\n" + CppSuite.resource("catch_alone.cpp") : ""))
            .orElseGet(
                () ->
                    framework.isEmpty()
                        ? PROCESSES + "\n" + CppSuite.resource("plain.cpp")
                        : "#include <gtest/gtest.h>\n"
                            + (forks ? "\n" + CppSuite.resource("googletest.cpp") : ""));
    return head()
        + includes
        + "\n"
        + checks
        + "\n"
        + QUIET
        + "\n"
        + stubs()
        + support
        + bodies
        + (framework.isEmpty() ? main(tests) : "");
  }

  private String test(Body test) {
    String body = test.statements;
    if (framework.isEmpty()) {
      return "static void test_%s() {\n%s}\n".formatted(test.id, body);
    }
    String[] words = test.id.split("_", 2);
    boolean splits = words.length == 2 && !words[1].startsWith("test_") && !words[1].isEmpty();
    String head =
        catchStyle().isPresent()
            ? "TEST_CASE(\"test_%s\")".formatted(test.id)
            : "TEST(%s, %s)".formatted(words[0], splits ? words[1] : "test_" + test.id);
    return head + (test.alone ? " { farkas_alone([] {\n%s}); }\n" : " {\n%s}\n").formatted(body);
  }

  private static String main(List<Body> tests) {
    return tests.stream()
        .map(it -> "  failed += farkas_run(++count, \"test_%1$s\", test_%1$s);\n".formatted(it.id))
        .collect(
            Collectors.joining(
                "",
                "\nint main() {\n  int failed = 0;\n  int count = 0;\n\n",
                "\n  std::printf(\"1..%d\\n\", count);\n  return failed == 0 ? 0 : 1;\n}\n"));
  }

  /** The function that {@link #findings} has for a body. */
  public static String nameOfFinding(String id) {
    return "finding_" + id;
  }

  /**
   * A program that runs each body in a process, and expects nothing.
   *
   * @param command builds it with sanitizers
   */
  public String findings(CppInterface cpp, List<Body> runs, String command) {
    Set<String> words =
        runs.stream()
            .flatMap(it -> CLexer.words(it.statements()).stream())
            .collect(Collectors.toSet());
    String support = CppSupport.forSuite(cpp, words, project);
    StringBuilder out =
        new StringBuilder(
            """
            /*
             * Public calls that end in a fault of the library, found by Farkas.
             *
             * Build and run in this folder:
             *   %s
             *   %s
             *   ./findings_%s
             */
            """
                .formatted(Confinement.command(false), command.replace("*/", "*''/"), unit));
    out.append(includes).append(PROCESSES).append('\n').append(stubs()).append(support);
    runs.forEach(
        it ->
            out.append(
                "static void %s() {%s\n%s}\n\n"
                    .formatted(nameOfFinding(it.id), systemStubs.start(), it.statements)));
    out.append(CppSuite.resource("findings.cpp")).append("\nint main() {\n");
    for (int i = 0; i < runs.size(); i++) {
      out.append(
          "  farkas_show_finding(%d, \"%2$s\", %2$s);\n"
              .formatted(i + 1, nameOfFinding(runs.get(i).id)));
    }
    return out + "}\n";
  }
}
