package org.farkas.emit;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.emit.board.BoardRuntime;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.OwnNames;

/** A program of its own that prints TAP and exits with 0 if all tests pass. */
public sealed class PlainStyle implements SuiteStyle permits SharedRuntimeStyle {
  /** For a run-time that defines {@code farkas_main}. */
  static final String MAIN =
      OwnNames.markAll(
          """
          int main(int argc, char **argv)
          {
              return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
          }
          """);

  private static final String HOSTED_MAIN =
      """
      int main(int argc, char **argv)
      {
          int count = (int)(sizeof farkas_tests / sizeof farkas_tests[0]);\
      """;

  @Override
  public List<String> usage(SuiteTests suite) {
    List<String> lines = new ArrayList<>(ProgramUsage.of(suite));
    lines.add("");
    lines.add("A cross-compiler builds this file for a board: see 'farkas run --help'.");
    return lines;
  }

  @Override
  public String beforeExpectations(SuiteTests suite) {
    return ProgramUsage.facts(suite) + suite.processes(ProgramUsage.LIBRARY) + runtime();
  }

  /** What the expectations need, on the host and on boards. */
  static String runtime() {
    return String.join(
        "\n",
        Helper.read("platform.c"),
        Helper.read("test_type.c"),
        BoardRuntime.either(BoardRuntime.text(), Helper.read("differences.c")));
  }

  @Override
  public String included() {
    return BoardRuntime.text();
  }

  @Override
  public boolean runsOnBoards() {
    return true;
  }

  @Override
  public List<String> resets() {
    return List.of("farkas_differences = 0;", "farkas_index = -1;");
  }

  @Override
  public void listTests(SuiteTests suite, CodeText out) {
    // The name of a test says what its title does.
    out.line(
        OwnNames.markAll(
            "#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)"));
    out.line(
        OwnNames.markAll("#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)"));
    out.open(OwnNames.markAll("static const struct farkas_test farkas_tests[] = {"));
    Set<SuiteTests.Entry> stale = suite.stale();
    Set<SuiteTests.Entry> firsts = suite.firstOfFunctions();
    for (SuiteTests.Entry each : suite.entries()) {
      out.raw(firsts.contains(each) ? "\n" : "");
      String ending =
          stale.contains(each) ? OwnNames.markAll("FARKAS_RETURNS, FARKAS_FRESH") : each.ending();
      if (ending.equals(OwnNames.markAll("FARKAS_RETURNS, 0"))) {
        out.line(OwnNames.mark("FARKAS_TEST(") + each.function() + "),");
      } else {
        out.line(OwnNames.mark("FARKAS_TEST_THAT(%s, %s),").formatted(each.function(), ending));
      }
    }
    out.close("};");
  }

  @Override
  public String afterTests(SuiteTests suite) {
    return BoardRuntime.either(
        MAIN, ProgramUsage.testRunner(ProgramUsage.prints(suite), HOSTED_MAIN));
  }
}
