package org.farkas.emit.frameworks;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.emit.SuiteTests;
import org.farkas.emit.syntax.CodeText;

/** Check: one C file; it runs each test in a process of its own, and knows exits and signals. */
final class Check extends TestFramework {
  Check() {
    super("check", "Check", "check", "check.h", "check");
  }

  @Override
  public Pattern allPassed(int tests) {
    return Pattern.compile("100%: Checks: " + tests + ", Failures: 0, Errors: 0");
  }

  @Override
  public List<String> usage(SuiteTests suite) {
    return Usage.ofOneFile(this, suite)
        .running("runs all tests; CK_VERBOSITY and CK_RUN_CASE work as usual")
        .with(
            "Check runs each test in its own process. With CK_FORK=no or -DFARKAS_ONE_PROCESS,",
            "all tests run in one process. Tests that end it are then skipped, and so are tests",
            "that need the initial value of a variable that an earlier test uses.");
  }

  @Override
  public String head(SuiteTests.Entry test) {
    return "START_TEST(" + test.function() + ")";
  }

  @Override
  public List<String> last(SuiteTests.Entry test) {
    return test.returns()
        ? List.of()
        : List.of("ck_abort_msg(\"the call returned unexpectedly\");");
  }

  @Override
  public String foot(SuiteTests.Entry test) {
    return "}\nEND_TEST";
  }

  @Override
  public String afterTests(SuiteTests suite) {
    CodeText out = new CodeText();
    out.raw(shared("guard.c")).blank().raw(own("main.c", suite));
    out.open("int main(void)\n{");
    out.line("Suite *suite = suite_create(\"%s\");".formatted(suite.request().unit()));
    out.line("SRunner *runner = srunner_create(suite);");
    out.line("int failed;").blank();
    out.raw("#if !" + marked("FARKAS_PROCESSES") + "\n");
    out.line("srunner_set_fork_status(runner, CK_NOFORK);");
    out.raw("#endif\n");
    Set<SuiteTests.Entry> stale = suite.stale();
    int skipped = 0;
    Set<SuiteTests.Entry> firsts = suite.firstOfFunctions();
    for (SuiteTests.Entry each : suite.entries()) {
      out.raw(firsts.contains(each) ? "\n" : "");
      if (each.returns() && !stale.contains(each)) {
        add(each, out);
      } else {
        skipped++;
        out.open("if (%s(runner, %s)) {".formatted(marked("farkas_forks"), each.quotedTitle()));
        add(each, out);
        out.close("}");
      }
    }
    out.line("srunner_run_all(runner, CK_ENV);");
    if (skipped > 0) {
      out.open("if (srunner_fork_status(runner) != CK_FORK) {");
      out.line("__builtin_printf(\"Skipped: %d\\n\");".formatted(skipped));
      out.close("}");
    }
    out.line("failed = srunner_ntests_failed(runner);");
    out.line("srunner_free(runner);");
    out.line("return failed != 0;");
    out.close("}");
    return out.toString();
  }

  private static void add(SuiteTests.Entry test, CodeText out) {
    String title = test.quotedTitle();
    switch (test.end().kind()) {
      case RETURNED, TIMEOUT, STOPPED ->
          out.line(
              "tcase_add_test(%s(suite, %s), %s);"
                  .formatted(marked("farkas_case"), title, test.function()));
      case EXITED ->
          out.line(
              "tcase_add_exit_test(%s(suite, %s), %s, %d);"
                  .formatted(marked("farkas_ending_case"), title, test.function(), test.status()));
      case ABORTED, CRASHED ->
          out.line(
              "tcase_add_test_raise_signal(%s(suite, %s), %s, %d);"
                  .formatted(
                      marked("farkas_ending_case"), title, test.function(), test.end().code()));
    }
  }
}
