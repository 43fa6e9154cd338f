package org.farkas.app.project.existing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which test each process belongs to, and whether that test has passed.
 *
 * <p>A process belongs to its outermost ancestor that the build has linked. If a runner names the
 * test of that one, the runner's result counts. Otherwise a program with the name of a test is a
 * test, and its exit code is its result. Any other program is judged by a script that Farkas cannot
 * see, so it counts only if the whole command succeeds.
 */
@NullMarked
final class TestResults {
  private static final Pattern TEST_PROGRAM = Pattern.compile("(?i)test|check|spec\\b|suite");

  /** What builds run to try the compiler, or to list the tests of a program. */
  private static final Pattern NO_TEST =
      Pattern.compile(
          "(?s)(\\S*/)?(conftest|sanitycheck|cmTC_).*|.* --(gtest_list_tests|list-test).*");

  private static final int MAX_NAME = 120;

  /** The processes of each passing test. */
  final SortedMap<String, List<ProcessRecord>> passed = new TreeMap<>();

  /** Why each of the others has failed. */
  final SortedMap<String, String> failed = new TreeMap<>();

  /** The tests that were skipped, and those that are disabled. */
  final SortedSet<String> skipped = new TreeSet<>();

  final SortedSet<String> disabled = new TreeSet<>();

  private final Path copy;

  /** Judges the processes of a command that has run in a copy of the project. */
  TestResults(List<ProcessRecord> records, CtestResults ctest, Path copy, boolean succeeded)
      throws IOException {
    this.copy = copy;
    List<ReportedTest> ofCtest = ctest.read(records);
    NamedTests named = new NamedTests(ofCtest, copy);
    Map<ProcessRecord, List<ProcessRecord>> unnamed = new LinkedHashMap<>();
    families(records)
        .forEach(
            (head, family) -> {
              List<ReportedTest> tests = named.of(head);
              if (tests.isEmpty()) {
                unnamed.put(head, family);
              } else if (tests.stream().allMatch(ReportedTest::passed)) {
                pass(tests.getFirst().name(), family);
              }
            });
    for (ReportedTest test : named.all()) {
      switch (test.result()) {
        case PASSED -> pass(test.name(), List.of());
        case FAILED -> failed.put(test.name(), "its runner reports a failure");
        case SKIPPED -> skipped.add(test.name());
        case DISABLED -> disabled.add(test.name());
      }
    }
    if (ofCtest.isEmpty() && unnamed.keySet().stream().anyMatch(TestResults::isUnderCtest)) {
      failed.put("ctest", "it left no results; call it as 'ctest' from the PATH, or add -T Test");
    }
    // A process without a name may belong to a named test that has failed or was skipped.
    if (!skipped.isEmpty()) {
      unnamed.keySet().removeIf(head -> isUnderCtest(head) || isUnderMeson(head));
    }
    if (failed.isEmpty()) {
      judge(unnamed, succeeded);
    }
    passed.keySet().removeAll(failed.keySet());
  }

  /** Whether no test has any result. */
  boolean isEmpty() {
    return passed.isEmpty() && failed.isEmpty() && skipped.isEmpty() && disabled.isEmpty();
  }

  private static boolean isUnderCtest(ProcessRecord record) {
    return record.lineage().stream().anyMatch(CtestResults::isRunner);
  }

  /** Meson is a script, so its name follows that of the interpreter. */
  private static boolean isUnderMeson(ProcessRecord record) {
    return record.lineage().stream()
        .flatMap(each -> each.words().stream().limit(2))
        .anyMatch(word -> word.matches("(?s)(.*/)?meson(\\.py)?"));
  }

  private static Map<ProcessRecord, List<ProcessRecord>> families(List<ProcessRecord> records) {
    Map<String, ProcessRecord> byId = new HashMap<>();
    records.forEach(each -> byId.put(each.process().id(), each));
    return records.stream()
        .collect(
            Collectors.groupingBy(
                each ->
                    each.lineage().reversed().stream()
                        .flatMap(ancestor -> Stream.ofNullable(byId.get(ancestor.id())))
                        .findFirst()
                        .orElse(each),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  private void judge(Map<ProcessRecord, List<ProcessRecord>> families, boolean succeeded)
      throws IOException {
    Map<ProcessRecord, List<ProcessRecord>> programs = new LinkedHashMap<>();
    for (Map.Entry<ProcessRecord, List<ProcessRecord>> each : families.entrySet()) {
      ProcessRecord head = each.getKey();
      List<String> words = head.process().words();
      OptionalInt code = head.exitCode();
      if (NO_TEST.matcher(String.join(" ", words)).matches()) {
        continue;
      }
      if (!TEST_PROGRAM.matcher(words.getFirst().replaceFirst("(?s).*/", "")).find()) {
        if (succeeded && each.getValue().stream().anyMatch(ProcessRecord::hasUnits)) {
          pass(name(words.subList(0, 1)), each.getValue());
        }
      } else if (code.equals(OptionalInt.of(0))) {
        programs.put(head, each.getValue());
      } else {
        failed.put(
            name(words),
            code.isPresent() ? "it exits with " + code.getAsInt() : "it crashed or was killed");
      }
    }
    // If nothing explains why the command has failed, any test may be the cause.
    if (succeeded || !failed.isEmpty()) {
      programs.forEach((head, family) -> pass(name(head.process().words()), family));
    }
  }

  private void pass(String name, List<ProcessRecord> family) {
    passed.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(family);
  }

  private String name(List<String> words) {
    String name = String.join(" ", words).replace(copy + "/", "").replaceFirst("^\\./", "");
    return name.length() > MAX_NAME ? name.substring(0, MAX_NAME - 3) + "..." : name;
  }
}
