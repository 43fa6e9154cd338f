package org.farkas.emit.frameworks;

import java.util.List;
import java.util.regex.Pattern;
import org.farkas.emit.SuiteTests;
import org.farkas.emit.syntax.CodeText;

/** GoogleTest; its death tests are the processes of tests that need one. */
final class GoogleTest extends CppStyle {
  GoogleTest() {
    super("googletest", "GoogleTest", "gtest", "gtest/gtest.h", "libgtest-dev");
  }

  @Override
  public Pattern allPassed(int tests) {
    return Pattern.compile("\\[  PASSED  ] " + tests + " test");
  }

  @Override
  public List<String> usage(SuiteTests suite) {
    return twoFiles(suite)
        .running("runs all tests; options such as --gtest_filter work as usual")
        .with(
            "A test whose call ends the process is a death test. All tests are death tests if",
            "state, such as a static local, would otherwise carry over between tests.");
  }

  @Override
  public String head(SuiteTests.Entry test) {
    return "void " + test.function() + "(void)";
  }

  @Override
  void runner(SuiteTests suite, CodeText out) {
    declare(suite, out);
    if (!suite.alone().isEmpty()) {
      out.blank().raw(suite.processes(PROCESSES)).raw(own("alone.cpp", suite));
    }
    for (SuiteTests.Entry each : suite.entries()) {
      out.blank().open("TEST_F(%s, %s)\n{".formatted(fixture(suite), each.label()));
      out.line("SCOPED_TRACE(%s);".formatted(each.quotedTitle()));
      out.line(each.alone() ? expectation(each) : each.function() + "();");
      out.close("}");
    }
    out.blank().open("int main(int argc, char **argv)\n{");
    out.line("::testing::InitGoogleTest(&argc, argv);");
    out.line("return RUN_ALL_TESTS();");
    out.close("}");
  }

  private static String expectation(SuiteTests.Entry test) {
    String function = test.function();
    return switch (test.end().kind()) {
      case RETURNED, TIMEOUT, STOPPED -> marked("farkas_expect_return(") + function + ");";
      case EXITED -> marked("farkas_expect_exit(") + "%s, %d);".formatted(function, test.status());
      case ABORTED, CRASHED ->
          marked("farkas_expect_signal(") + "%s, %d);".formatted(function, test.end().code());
    };
  }
}
