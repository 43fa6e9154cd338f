package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.BuildErrors;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.Activity;
import org.farkas.base.DebugLog;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.FaultSite;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.engine.PassedFault;
import org.farkas.replay.trial.RefusedCall;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the text of a library suite twice: with the plain sources, which judges each test, and with
 * the instrumented ones under sanitizers, which alone gives coverage.
 */
@NullMarked
final class LibraryTrial {
  private static final int MAX_ROUNDS = 6;
  private static final Pattern SLOTS = Pattern.compile("@farkas(?: \\d{1,7}){2,}+");
  private static final Pattern UNEXPECTED = Pattern.compile("@unexpected (\\d{1,7}) (\\S+)");
  private static final String FORBIDDEN = "calls a function that library tests do not run: ";

  /** Lets the tests of a C library share the checked heap with it. */
  static final String CHECKED_HEAP =
      aliases("malloc", "calloc", "realloc", "free", "aligned_alloc", "posix_memalign");

  /** The tests of a C++ library only take blocks from it. A framework has a heap of its own. */
  static final String CHECKED_RELEASES = aliases("realloc", "free");

  private final OpenLibrary library;
  private final LibraryContext context;

  /** In the order of the files. */
  final List<String> plainObjects;

  /**
   * What became of the tests, by their names.
   *
   * @param slots of those that have passed in both runs
   * @param onlyPlain those that have passed only without sanitizers, with what went wrong there
   * @param refused what the plain run has tried to do beyond its folder
   * @param rows by their numbers, the results that recording rows have printed in the plain run
   * @param checkedRows the same under sanitizers
   */
  record Result(
      Map<String, String> failed,
      Map<String, String> notBuilt,
      NavigableMap<String, BitSet> slots,
      Map<String, String> onlyPlain,
      List<RefusedCall> refused,
      Map<Integer, String> rows,
      Map<Integer, String> checkedRows) {
    static Result empty() {
      return new Result(
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>(),
          new ArrayList<>(),
          new HashMap<>(),
          new HashMap<>());
    }

    /** The same after another run of some tests. It has the results of that run's rows. */
    Result updated(Set<String> tests, Result later) {
      NavigableMap<String, BitSet> all = new TreeMap<>(slots);
      all.keySet().removeAll(tests);
      all.putAll(later.slots);
      return new Result(
          later.failed,
          later.notBuilt,
          all,
          later.onlyPlain,
          later.refused,
          later.rows,
          later.checkedRows);
    }

    /** Why a test has not passed, as the rest of a sentence that starts with its name. */
    String causeOf(String test) {
      if (failed.containsKey(test)) {
        return "fails: " + failed.get(test);
      }
      return onlyPlain.containsKey(test)
          ? "passes without sanitizers, but with them it " + onlyPlain.get(test)
          : notBuilt.getOrDefault(test, "gives no result");
    }
  }

  LibraryTrial(OpenLibrary library, Draft suite) {
    this.library = library;
    this.context = library.context;
    this.plainObjects = library.plainObjects(suite);
  }

  private static String aliases(String... functions) {
    return Externals.aliases(
        Stream.of(functions).collect(Collectors.toMap(it -> it, "farkas_heap_"::concat)));
  }

  /** A test that does not build, or that ends the program, costs only itself. */
  Result run(Draft suite) {
    return run(suite, List.of());
  }

  /**
   * The same for a suite with new tests. The result also has the calls that the sandbox refuses.
   */
  Result runNew(Draft suite) {
    return run(suite, List.of(RefusedCall.REPORTING));
  }

  private Result run(Draft suite, List<String> reporting) {
    Result result = Result.empty();
    Result measured = Result.empty();
    try (var _ = Activity.DELIVERY.start()) {
      context.map(
          List.of(false, true),
          instrumented -> run(suite, reporting, instrumented, instrumented ? measured : result));
    }
    result.checkedRows.putAll(measured.rows);
    // Only the instrumented run can tell why such a test has aborted.
    result.failed.replaceAll(
        (test, why) ->
            Optional.ofNullable(measured.failed.get(test))
                .filter(it -> it.startsWith(FORBIDDEN))
                .orElse(why));
    result.slots.keySet().stream()
        .filter(it -> !measured.slots.containsKey(it))
        .forEach(it -> result.onlyPlain.put(it, measured.causeOf(it)));
    result.slots.keySet().retainAll(measured.slots.keySet());
    result.slots.replaceAll(measured.slots::getOrDefault);
    Stream.of(result.failed, result.notBuilt, measured.failed, measured.notBuilt)
        .forEach(
            all -> all.forEach((test, why) -> DebugLog.log("library test %s: %.300s", test, why)));
    return result;
  }

  private Result run(Draft suite, List<String> reporting, boolean instrumented, Result result) {
    SuiteText left = suite.text();
    boolean hasBlamedFirst = false;
    for (int round = 0; round < MAX_ROUNDS && !left.tests().isEmpty(); round++) {
      List<String> names = List.copyOf(left.tests());
      SuiteText text = instrumented ? numbered(left, names) : left;
      Map<Integer, BitSet> slots = new HashMap<>();
      Map<Integer, String> unexpected = new HashMap<>();
      CommittedSuite.Outcome outcome =
          new Draft(
                  text,
                  instrumented
                      ? library.measuring(suite.build(), left.words())
                      : suite
                          .build()
                          .withObjects(
                              Stream.concat(plainObjects.stream(), reporting.stream()).toList(),
                              false)
                          .withPartFlags(library.precompiledIncludes()),
                  suite.others())
              .run(
                  context.layout(),
                  context.whole(),
                  line ->
                      RefusedCall.of(line)
                          .map(result.refused::add)
                          .orElseGet(
                              () ->
                                  RowLines.take(line, result.rows)
                                      || take(line, slots, unexpected)));
      BuildErrors.in(text, outcome.output())
          .forEach(
              (piece, error) ->
                  RowSupport.testsOf(text, piece)
                      .forEach(it -> result.notBuilt.put(it, "does not build: " + error)));
      for (TestOutcome each : outcome.tests()) {
        Optional<String> test = outcome.testOf(each, text);
        if (each.passed()) {
          test.ifPresent(
              it -> result.slots.put(it, slots.getOrDefault(names.indexOf(it) + 1, new BitSet())));
        } else if (each.status() != TestOutcome.Status.NOT_RUN
            && each.status() != TestOutcome.Status.SKIPPED) {
          result.failed.put(test.orElse(each.title()), CommittedSuite.explanation(each));
        }
      }
      unexpected.keySet().removeIf(it -> it < 1 || it > names.size());
      unexpected.forEach(
          (number, why) -> {
            result.slots.remove(names.get(number - 1));
            result.failed.put(names.get(number - 1), why);
          });
      if (outcome.end() == CommittedSuite.End.RAN
          && outcome.tests().stream().noneMatch(it -> it.status() == TestOutcome.Status.NOT_RUN)) {
        return result;
      }
      // If the framework names no test that has ended the program, it was the first.
      if (outcome.end() == CommittedSuite.End.RAN
          && !context.whole().cancelled()
          && names.stream()
              .noneMatch(it -> result.slots.containsKey(it) || result.failed.containsKey(it))) {
        if (hasBlamedFirst) {
          throw LibraryProgram.failure("its suite ends before its first test");
        }
        hasBlamedFirst = true;
        result.failed.put(names.getFirst(), "ends the program");
      }
      left =
          RowSupport.without(
              left,
              Stream.of(result.failed, result.notBuilt, result.slots)
                  .flatMap(it -> it.keySet().stream())
                  .collect(Collectors.toSet()));
      if (left.tests().size() == names.size()) {
        throw LibraryProgram.failure(
            "its suite " + (outcome.problem().isEmpty() ? "does not run" : outcome.problem()));
      }
    }
    left.tests()
        .forEach(
            it -> result.notBuilt.put(it, "was not run, because too many tests end the program"));
    return result;
  }

  /** Takes a line of the meter. It may tell why the test with a number must not count. */
  private boolean take(String line, Map<Integer, BitSet> slots, Map<Integer, String> unexpected) {
    Matcher call = UNEXPECTED.matcher(line);
    if (call.matches()) {
      unexpected.put(Integer.parseInt(call.group(1)), FORBIDDEN + call.group(2));
      return true;
    }
    Optional<PassedFault> passed = PassedFault.of(line);
    if (passed.isPresent()) {
      FaultSite site = passed.get().site().within(context.root());
      if (!site.isTolerated(library.tolerated)) {
        unexpected.putIfAbsent(
            passed.get().test(), "passes a fault that is not tolerated: " + site.text());
      }
      return true;
    }
    if (!SLOTS.matcher(line).matches()) {
      return line.isEmpty();
    }
    int[] numbers = Stream.of(line.split(" ", -1)).skip(1).mapToInt(Integer::parseInt).toArray();
    IntStream.of(numbers)
        .skip(1)
        .forEach(slots.computeIfAbsent(numbers[0], _ -> new BitSet())::set);
    return true;
  }

  /** Each test tells {@code meter.c} when it starts and ends. */
  private static SuiteText numbered(SuiteText text, List<String> names) {
    Map<String, String> files =
        text.startingTestsWith(
                test ->
                    "char farkas_scope __attribute__((cleanup(__farkas_flush))); __farkas_test(%d);"
                        .formatted(names.indexOf(test) + 1))
            .texts();
    files.replaceAll(
        (name, each) ->
            (name.endsWith(".h")
                    ? ""
                    : (name.endsWith(".c") ? CHECKED_HEAP : CHECKED_RELEASES + "extern \"C\" ")
                        + "void __farkas_test(int), __farkas_flush(void *);\n")
                + each.replaceFirst("^\u00ef\u00bb\u00bf", ""));
    return new SuiteText(files);
  }
}
