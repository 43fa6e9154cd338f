package org.farkas.cli;

import static org.farkas.job.options.Values.bad;

import java.util.List;
import java.util.Optional;
import org.farkas.app.search.Strategies;
import org.farkas.cli.options.CriterionArgument;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.source.CallCounts;
import org.farkas.source.FurtherArguments;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.VolatileReads;
import org.farkas.source.entries.Preparations;

/** How tests call a function, and what they do to it meanwhile. */
final class CallArguments {
  private CallArguments() {}

  static Optional<String> precondition(Settings settings) {
    return settings.find(Options.PRECONDITION).filter(name -> !name.isEmpty());
  }

  /** The calls that tests make before the function's own. */
  static Preparations preparations(Settings settings) {
    String setup = settings.get(Options.SETUP);
    boolean oneCall =
        CriterionArgument.ofPaths(settings)
            || settings.get(Options.COUNT_PATHS)
            || GenerateArguments.testComp(settings);
    if (oneCall && !setup.isEmpty()) {
      throw bad(
          "--setup cannot be used with a path criterion, --count-paths or --framework test-comp",
          "remove one of the two options");
    }
    return oneCall
        ? Preparations.NONE
        : Preparations.chosenFor(
            new Preparations.Options(
                setup,
                settings.get(Options.PRECONDITION),
                settings.has(Options.SAMPLES)
                    && settings.get(Options.STRATEGY).equals(Strategies.DEFAULT)));
  }

  /** The types of arguments behind those of the parameters. */
  static List<String> variadic(Settings settings) {
    String variadic = settings.get(Options.VARIADIC);
    return variadic.isEmpty() ? List.of() : FurtherArguments.parse(variadic);
  }

  /** Says so if they can't be followed. */
  static void check(Settings settings) {
    boolean ofPaths = CriterionArgument.ofPaths(settings);
    boolean countPaths = settings.get(Options.COUNT_PATHS);
    checkCalls(settings, ofPaths, countPaths);
    checkReads(settings.get(Options.VOLATILE_READS), ofPaths, countPaths);
  }

  /** The number of calls for {@link CallCounts}. */
  static int calls(Settings settings) {
    int calls = settings.get(Options.CALLS);
    return calls == 1 && settings.has(Options.CALLS) ? CallCounts.NEVER_REPEATED : calls;
  }

  private static void checkCalls(Settings settings, boolean ofPaths, boolean countPaths) {
    int calls = settings.get(Options.CALLS);
    Values.between(Options.CALLS, calls, 1, RepeatedCalls.MOST_CALLS);
    if (calls > 1 && ofPaths) {
      throw bad(
          "--calls cannot be used with a path criterion",
          "remove it: a path belongs to a single call");
    }
    if (calls > 1 && GenerateArguments.testComp(settings)) {
      throw bad(
          "--framework test-comp cannot be used with --calls", "remove one of the two options");
    }
    if (calls > 1 && settings.all(Options.FUNCTION).contains("main")) {
      throw bad("main is called only once", "remove --calls for this function");
    }
    if (calls > 1 && countPaths) {
      throw bad("--count-paths counts the paths of one call", "remove --calls");
    }
  }

  private static void checkReads(int volatileReads, boolean ofPaths, boolean countPaths) {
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
}
