package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.app.jvm.kept.KeptClass;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.trial.Javac;
import org.farkas.jvm.trial.Suite;
import org.farkas.report.ModuleReport;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.farkas.report.json.ResultReader;
import org.farkas.report.json.StoredResult;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * {@code farkas replay} for Java: compiles and runs stored suites against the code as it is now.
 */
@NullMarked
public final class ClassReplay implements AutoCloseable {
  private final boolean allowUncontained;
  private final Consumer<String> notes;
  private @Nullable JavaCode code;

  /** What to tell the user, and whether all is as before. */
  public record Result(String text, boolean asBefore) {}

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

  /** Runs the suite in one class's folder as {@code check} does, and compares its coverage too. */
  public Result run(Path folder) {
    StoredClass stored = StoredClass.read(folder);
    Criterion criterion = criterion(stored);
    OpenClass subject = subject(stored, folder);
    KeptClass checked = subject.check(ClassFiles.in(folder, stored.className()), notes);
    Suite suite = checked.firstTrial();
    Ledger ledger = Ledger.of(subject.model(), criterion, subject.model().functionNames());
    for (int i = 0; i < suite.tests().size(); i++) {
      ledger.credit(i, subject.model().trace(suite.tests().get(i).covered()));
    }
    Set<List<String>> open =
        ledger.undecided().stream()
            .map(each -> List.of(each.function(), each.text(), each.outcome()))
            .collect(Collectors.toSet());
    Set<List<String>> openBefore = new HashSet<>();
    Set<List<String>> known = new HashSet<>();
    Optional<StoredResult> before = ResultReader.read(folder);
    before.stream()
        .flatMap(each -> each.items().stream())
        .forEach(
            item ->
                (item.tests().isEmpty() || item.byExistingTests() ? openBefore : known)
                    .add(List.of(item.function().orElse(""), item.text(), item.outcome())));
    open.retainAll(known);
    open.removeAll(openBefore);

    List<ModuleReport.Change> changes = checked.exists() ? checked.changes() : List.of();
    StringBuilder text =
        new StringBuilder(
            "%s: %d tests run, %s; %d of %d targets covered (%s)\n"
                .formatted(
                    stored.className(),
                    suite.tests().stream().filter(each -> !each.disabled()).count(),
                    !changes.isEmpty()
                        ? changes.size() + " changed"
                        : open.isEmpty() ? "all unchanged" : "with the same results",
                    ledger.coveredCount(),
                    ledger.items().size(),
                    criterion.name()));
    changes.forEach(each -> text.append("  %s: %s\n".formatted(each.test(), each.difference())));
    for (Target each : changes.isEmpty() ? ledger.undecided() : List.<Target>of()) {
      if (open.contains(List.of(each.function(), each.text(), each.outcome()))) {
        text.append(
            "  %s: `%s` %s not covered, but was before\n"
                .formatted(each.where(), each.text(), each.outcome()));
      }
    }
    List<Target> contradicted =
        before.map(each -> contradicted(each, subject, ledger)).orElse(List.of());
    for (Target each : contradicted) {
      text.append(
          "  %s: `%s` %s is covered, but was proved infeasible\n"
              .formatted(each.where(), each.text(), each.outcome()));
    }
    return new Result(
        text.toString(), changes.isEmpty() && open.isEmpty() && contradicted.isEmpty());
  }

  /** The covered targets that a result for the same class files calls infeasible. */
  private static List<Target> contradicted(StoredResult result, OpenClass subject, Ledger ledger) {
    Set<String> proved =
        result.items().stream()
            .filter(StoredResult.Item::infeasible)
            .map(StoredResult.Item::id)
            .collect(Collectors.toSet());
    return result.sourceHash().equals(Optional.of(subject.unit().hash()))
        ? ledger.items().stream()
            .filter(it -> ledger.covered(it) && proved.contains(it.id()))
            .toList()
        : List.of();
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
