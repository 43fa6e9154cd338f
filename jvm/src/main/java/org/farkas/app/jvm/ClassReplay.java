package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.trial.Javac;
import org.farkas.jvm.trial.Suite;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code farkas run} for Java: compiles and runs stored suites against the code as it is now. */
@NullMarked
public final class ClassReplay implements AutoCloseable {
  private final boolean allowUncontained;
  private final Consumer<String> notes;
  private @Nullable JavaCode code;

  public ClassReplay(boolean allowUncontained, Consumer<String> notes) {
    this.notes = notes;
    this.allowUncontained = allowUncontained;
  }

  /**
   * Runs the suite in one class's folder, without the tests of findings.
   *
   * @throws DiagnosticException if the suite does not compile
   */
  public List<TestOutcome> outcomes(Path folder) {
    Map<String, String> sources = new TreeMap<>(StoredClass.tests(folder));
    sources.keySet().removeIf(path -> path.endsWith(Suite.FINDINGS_SUFFIX + ".java"));
    Suite suite = subject(StoredClass.read(folder), folder).run(sources);
    if (!suite.problems().isEmpty()) {
      Javac.Problem first = suite.problems().getFirst();
      throw DiagnosticException.user(
          "compile-error", "%s:%d: %s".formatted(first.path(), first.line(), first.message()), "");
    }
    List<TestOutcome> outcomes = new ArrayList<>();
    for (Suite.Test test : suite.tests()) {
      int number = outcomes.size() + 1;
      if (test.disabled()) {
        outcomes.add(TestOutcome.of(number, test.method(), Status.SKIPPED, "it is disabled"));
      } else if (test.failed()) {
        outcomes.add(TestOutcome.of(number, test.method(), Status.DIFFERENT, test.failure()));
      } else {
        outcomes.add(TestOutcome.of(number, test.method(), Status.PASSED, ""));
      }
    }
    return outcomes;
  }

  private static Criterion criterion(StoredClass stored) {
    return JavaOptions.coverage(JavaOptions.criterion(stored.criterion()).orElseThrow());
  }

  private OpenClass subject(StoredClass stored, Path folder) {
    JavaCode current = open(stored.input(folder));
    JavaCode.Entry entry =
        current.classes().stream()
            .filter(each -> each.name().equals(stored.className()))
            .findFirst()
            .orElseThrow(
                () ->
                    DiagnosticException.user(
                        "class-not-found",
                        "the class %s no longer exists".formatted(stored.className()),
                        "delete " + folder));
    return OpenClass.of(
        current, entry, criterion(stored), JUnit.named(stored.framework()), allowUncontained);
  }

  /** The classes of one project share one build. */
  private JavaCode open(JavaInput input) {
    if (code == null || !code.input().equals(input)) {
      close();
      code = new JavaCode(input, JavaCode.BuildUse.PREFERRED, notes);
    }
    return code;
  }

  @Override
  public void close() {
    if (code != null) {
      code.close();
      code = null;
    }
  }
}
