package org.farkas.jvm.existing;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** What the JVMs of one test command have recorded. Its maps are sorted by the names of tests. */
@NullMarked
public final class TestResults {
  /** These run the project's code for other reasons, such as annotation processing. */
  private static final Pattern BUILD_TOOL =
      Pattern.compile(
          "org\\.codehaus\\.plexus\\.|org\\.apache\\.maven\\.wrapper\\.|org\\.gradle\\.launcher\\."
              + "|(\\S+/)?com\\.sun\\.tools\\.javac\\.Main");

  private final SortedMap<String, Hits> passed = new TreeMap<>();
  private final SortedMap<String, String> failed = new TreeMap<>();
  private final SortedSet<String> skipped = new TreeSet<>();
  private final Hits unnamed = new Hits();
  private final BitSet differing = new BitSet();

  TestResults(List<JvmRecord> records) {
    List<TestRun> runs =
        records.stream()
            .flatMap(each -> each.runs.stream())
            .sorted(Comparator.comparing(each -> each.name))
            .toList();
    for (JvmRecord each : records) {
      each.failures.forEach(this::fail);
      differing.or(each.differing);
      if (!each.hasFramework && !BUILD_TOOL.matcher(each.command).lookingAt()) {
        addProgram(each, runs);
      }
    }
    for (TestRun run : runs) {
      if (run.passed()) {
        passed.computeIfAbsent(run.name, _ -> new Hits()).add(run.hits);
      } else if (run.endMillis.isEmpty()) {
        fail(run.name, "its JVM crashed or exited during the test");
      } else if (run.problem.orElseThrow().isEmpty()) {
        skipped.add(run.name);
      } else {
        fail(run.name, run.problem.orElseThrow());
      }
    }
  }

  /** A JVM that starts during a test is taken for its child. */
  private void addProgram(JvmRecord program, List<TestRun> runs) {
    List<TestRun> parents =
        runs.stream()
            .filter(each -> each.startMillis <= program.startMillis)
            .filter(each -> program.startMillis <= each.endMillis.orElse(Long.MAX_VALUE))
            .toList();
    if (parents.isEmpty()) {
      unnamed.add(program.unnamedHits());
    } else {
      TestRun.share(program.unnamedHits(), parents);
    }
  }

  private void fail(String test, String reason) {
    failed.putIfAbsent(test, reason.strip().lines().findFirst().orElse(""));
  }

  public SortedMap<String, Hits> passed() {
    return passed;
  }

  /** The first line of each failure. */
  public SortedMap<String, String> failed() {
    return failed;
  }

  /** The tests that a failed assumption has ended. */
  public SortedSet<String> skipped() {
    return skipped;
  }

  /** The hits of programs that use no known framework, and that no test has started. */
  public Hits unnamed() {
    return unnamed;
  }

  /** The slots of the classes that a JVM has loaded in another version. */
  public BitSet differing() {
    return differing;
  }
}
