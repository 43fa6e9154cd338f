package org.farkas.cli;

import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.source.FurtherArguments;
import org.farkas.source.Preparations;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.VolatileReads;
import picocli.CommandLine.Option;

/** How tests call a function, and what they do to it meanwhile. */
final class CallArguments {
  @Option(
      names = "--calls",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Let a test call the function up to N times, to reach state that is kept between calls,"
              + " such as static locals. Longer sequences are tried only for targets that shorter"
              + " ones leave undecided. Above 32, tests also repeat a call in a loop (default: 1).")
  int calls = 1;

  @Option(
      names = "--volatile-reads",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Let each of the first N volatile reads of a run return a new value, as hardware and"
              + " interrupts do. Used only for targets that constant values do not reach. Such"
              + " tests run only with 'farkas replay' (default: 0).")
  int volatileReads;

  @Option(
      names = "--variadic",
      paramLabel = "TYPE[,TYPE...]",
      description =
          "Types of the arguments passed for '...', such as 'int,char *'. They become the inputs"
              + " variadic_1, variadic_2 and so on.")
  String variadic = "";

  @Option(
      names = "--setup",
      paramLabel = "FUNCTION",
      description =
          "Let every test call FUNCTION first. File-scope variables then start with their initial"
              + " values, and only calls change them.")
  String setup = "";

  /**
   * The calls that tests make before the function's own.
   *
   * @param oneCall whether the criterion or the framework allows only one call in a test
   */
  Preparations preparations(String precondition, boolean oneCall) {
    if (oneCall && !setup.isEmpty()) {
      throw bad(
          "--setup cannot be used with a path criterion, --count-paths or --framework test-comp",
          "remove one of the two options");
    }
    return oneCall
        ? Preparations.NONE
        : Preparations.chosenFor(new Preparations.Options(setup, precondition));
  }

  /** The types of arguments behind those of the parameters. */
  List<String> variadic() {
    return variadic.isEmpty() ? List.of() : FurtherArguments.parse(variadic);
  }

  /**
   * Says so if they can't be followed.
   *
   * @param ofPaths whether the criterion is about paths
   * @param testComp whether the suite is for that competition
   */
  void check(List<String> functions, boolean ofPaths, boolean countPaths, boolean testComp) {
    checkCalls(functions, ofPaths, countPaths, testComp);
    checkReads(ofPaths, countPaths);
  }

  private void checkCalls(
      List<String> functions, boolean ofPaths, boolean countPaths, boolean testComp) {
    if (calls < 1 || calls > RepeatedCalls.MOST_CALLS) {
      throw bad("--calls must be between 1 and " + RepeatedCalls.MOST_CALLS, "");
    }
    if (calls > 1 && ofPaths) {
      throw bad(
          "--calls cannot be used with a path criterion",
          "remove it: a path belongs to a single call");
    }
    if (calls > 1 && testComp) {
      throw bad(
          "--framework test-comp cannot be used with --calls", "remove one of the two options");
    }
    if (calls > 1 && functions.contains("main")) {
      throw bad("main is called only once", "remove --calls for this function");
    }
    if (calls > 1 && countPaths) {
      throw bad("--count-paths counts the paths of one call", "remove --calls");
    }
  }

  private void checkReads(boolean ofPaths, boolean countPaths) {
    if (volatileReads < 0 || volatileReads > VolatileReads.MOST_READS) {
      throw bad(
          "--volatile-reads must be between 0 and " + VolatileReads.MOST_READS,
          "it is the number of reads in a run that return new values");
    }
    if (volatileReads > 0 && ofPaths) {
      throw bad(
          "--volatile-reads cannot be used with a path criterion",
          "remove it: path enumeration assumes constant volatile objects");
    }
    if (volatileReads > 0 && countPaths) {
      throw bad("--count-paths assumes constant volatile objects", "remove --volatile-reads");
    }
  }

  private static DiagnosticException bad(String message, String advice) {
    return DiagnosticException.user("bad-option", message, advice);
  }
}
