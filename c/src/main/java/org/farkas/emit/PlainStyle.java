package org.farkas.emit;

import java.util.List;
import java.util.Set;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.OwnNames;

/** A program of its own that prints TAP and exits with 0 if all tests pass. */
public final class PlainStyle implements SuiteStyle {
  @Override
  public String fileName(SuiteTests suite) {
    return suite.name() + ".c";
  }

  @Override
  public List<String> usage(SuiteTests suite) {
    return ProgramUsage.of(suite);
  }

  @Override
  public String beforeExpectations(SuiteTests suite) {
    return ProgramUsage.platform(suite) + "\n" + Helper.read("differences.c");
  }

  @Override
  public String beforeTests(SuiteTests suite) {
    return Helper.read("test_type.c");
  }

  @Override
  public List<String> resets() {
    return List.of("farkas_differences = 0;", "farkas_index = -1;");
  }

  @Override
  public void listTests(SuiteTests suite, CodeText out) {
    // In a module the name of a test says what its title does.
    boolean named = suite.request().ofModule();
    if (named) {
      out.line(
          OwnNames.markAll("#define FARKAS_TEST_THAT(test, end, code) {#test, test, end, code}"));
      out.line(OwnNames.markAll("#define FARKAS_TEST(test) {#test, test, FARKAS_RETURNS, 0}"));
    }
    out.open(OwnNames.markAll("static const struct farkas_test farkas_tests[] = {"));
    Set<SuiteTests.Entry> stale = suite.stale();
    for (SuiteTests.Entry each : suite.entries()) {
      String ending =
          stale.contains(each) ? OwnNames.markAll("FARKAS_RETURNS, FARKAS_FRESH") : each.ending();
      if (!named) {
        out.line("{%s, %s, %s},".formatted(each.quotedTitle(), each.function(), ending));
      } else if (ending.equals(OwnNames.markAll("FARKAS_RETURNS, 0"))) {
        out.line(OwnNames.mark("FARKAS_TEST(") + each.function() + "),");
      } else {
        out.line(OwnNames.mark("FARKAS_TEST_THAT(%s, %s),").formatted(each.function(), ending));
      }
    }
    out.close("};");
  }

  @Override
  public String afterTests(SuiteTests suite) {
    return ProgramUsage.runner("run.c");
  }
}
