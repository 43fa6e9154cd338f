package org.farkas.emit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.Shell;
import org.farkas.emit.board.BoardRuntime;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.HelperText;
import org.farkas.emit.syntax.OwnNames;

/** How a program of one C file is built and run, as its header says. */
final class ProgramUsage {
  /** What is taken from the library to run tests in processes. */
  static final Set<String> LIBRARY =
      Set.of("dprintf", "fork", "waitpid", "alarm", "dup", "dup2", "exit", "mmap");

  private static final Set<String> RELAY = Set.of("pipe", "close", "read", "write");
  private static final Pattern PRINTS =
      Pattern.compile("(__)?(v?[fd]?printf|f?puts|f?putc|putchar|f?write)(_unlocked|_chk)?");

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

  /** The end of a program that shows findings. */
  static String findingsRunner() {
    return HelperText.filled(
        Helper.read("run_findings.c"), Map.of("progress", Helper.read("progress.c")));
  }

  /**
   * What runs the tests on this machine.
   *
   * @param relays whether the source may print
   * @param main the beginning of the function that runs the table of tests
   */
  static String testRunner(boolean relays, String main) {
    return HelperText.filled(
        Helper.read("run.c"),
        Map.of(
            "progress",
            Helper.read("progress.c"),
            "relay",
            relays ? "\n" + Helper.read("relay.c") : "",
            "fork",
            relays ? OwnNames.mark("farkas_fork") : "fork",
            "main",
            OwnNames.markAll(main)));
  }

  /** Whether the source prints, and leaves the runner the functions that pass its output on. */
  static boolean prints(SuiteTests suite) {
    return !suite.definesOneOf(RELAY)
        && suite.request().source().functions().stream()
            .filter(each -> !each.defined() && !suite.request().stubs().contains(each.name()))
            .anyMatch(each -> PRINTS.matcher(each.name()).matches());
  }

  /** Macros that tell the run-time about the source. */
  static String facts(SuiteTests suite) {
    List<String> names = new ArrayList<>();
    if (prints(suite)) {
      names.add("FARKAS_SOURCE_PRINTS");
    }
    if (suite.keepsState() && !suite.entries().stream().allMatch(SuiteTests.Entry::returns)) {
      names.add("FARKAS_KEEPS_STATE");
    }
    BoardRuntime.REPLACED.stream()
        .filter(name -> suite.definesOneOf(Set.of(name)))
        .forEach(name -> names.add("FARKAS_SOURCE_HAS_" + name));
    return names.stream()
        .map(name -> "#define " + OwnNames.mark(name) + "\n")
        .collect(Collectors.joining());
  }
}
