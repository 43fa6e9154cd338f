package org.farkas.emit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.Shell;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.HelperText;
import org.farkas.emit.syntax.OwnNames;

/** How a program of one C file is built and run, as its header says. */
final class ProgramUsage {
  /** What is taken from the library to run tests in processes. */
  private static final Set<String> LIBRARY =
      Set.of("dprintf", "fork", "waitpid", "alarm", "dup", "dup2", "exit", "mmap");

  private ProgramUsage() {}

  static List<String> of(SuiteTests suite) {
    String name = Shell.word(suite.name());
    List<String> lines =
        new ArrayList<>(suite.request().compilers().introduction("Build and run in this folder"));
    SuiteHeader.preparations(suite.request()).forEach(each -> lines.add("    " + each));
    lines.add("    " + SuiteHeader.command(suite.request(), name));
    lines.add("    ./" + name + "      runs all tests, each in its own process");
    lines.add("    ./" + name + " 3    runs only test 3, without fork(), for debugging");
    lines.add("");
    lines.add("Where fork() is available, tests are isolated and may exit, abort or hang.");
    lines.add("Without fork(), or with -DFARKAS_ONE_PROCESS, all tests run in one process. Tests");
    lines.add("that end it are then skipped, and so are tests that need the initial value of a");
    lines.add("variable that an earlier test uses. -DFARKAS_ONLY=3 runs only test 3.");
    return lines;
  }

  /** The text behind the source in a program without a framework. */
  static String platform(SuiteTests suite) {
    return suite.processes(LIBRARY) + Helper.read("platform.c");
  }

  /** The end of a program, which runs what it has. */
  static String runner(String resource) {
    return runner(
        resource,
        "int main(int argc, char **argv)\n{\n"
            + "    int count = (int)(sizeof farkas_tests / sizeof farkas_tests[0]);");
  }

  /** The same with another beginning of the function that runs the table of tests. */
  static String runner(String resource, String main) {
    return HelperText.filled(
        Helper.read(resource),
        Map.of("progress", Helper.read("progress.c"), "main", OwnNames.markAll(main)));
  }

  /** The line that turns processes off, if the source defines what they need. */
  static String oneProcess(SuiteTests suite) {
    return suite.oneProcess(LIBRARY);
  }
}
