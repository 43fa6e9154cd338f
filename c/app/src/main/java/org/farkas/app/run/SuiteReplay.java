package org.farkas.app.run;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.delivery.ModuleState;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.job.UserInterface;
import org.farkas.replay.store.SuiteStore;
import org.jspecify.annotations.NullMarked;

/** {@code farkas replay} for the output of a project run: runs the committed suites, each once. */
@NullMarked
public final class SuiteReplay {
  private enum Verdict {
    NO_SUITE,
    PASSES,
    FAILS
  }

  private final UserInterface user;
  private final Budget budget;
  private final Map<Path, Verdict> verdicts = new HashMap<>();

  public SuiteReplay(UserInterface user, Budget budget) {
    this.user = user;
    this.budget = budget;
  }

  /** Runs the suite that tests the function in a folder. Returns the text about its failures. */
  public String runSuiteOf(Path function) {
    Path module = moduleOf(function);
    if (budget.cancelled() || verdicts.putIfAbsent(module, Verdict.NO_SUITE) != null) {
      return "";
    }
    Path tests = module.resolve("../../tests").normalize();
    Optional<ModuleState> state = ModuleState.read(module);
    Optional<CommittedSuite> suite =
        state.stream()
            .flatMap(it -> it.build().stream())
            .filter(it -> !it.parts().isEmpty())
            .findFirst()
            .map(it -> new CommittedSuite(tests, it));
    if (suite.isEmpty()) {
      return "";
    }
    String name = suite.get().name();
    user.status(name, "running " + name);
    CommittedSuite.Outcome outcome = suite.get().run(budget);
    user.finished(name);
    if (outcome.end() == CommittedSuite.End.UNAVAILABLE
        && state.orElseThrow().hasSameSources(rootOf(function))) {
      user.note(name + " " + outcome.problem());
      return "";
    }
    verdicts.put(module, outcome.passed() ? Verdict.PASSES : Verdict.FAILS);
    return outcome.passed() || budget.cancelled() ? "" : text(name, outcome);
  }

  /** Runs the library suites of an output folder. Returns the text about them. */
  public String runLibrariesOf(Path out) {
    StringBuilder text = new StringBuilder();
    for (StoredLibrary each : StoredLibrary.in(out)) {
      CommittedSuite suite =
          new CommittedSuite(ProjectFiles.real(out).resolve("tests"), each.build());
      CommittedSuite.Outcome outcome = suite.run(budget);
      verdicts.put(out.resolve(each.file()), outcome.passed() ? Verdict.PASSES : Verdict.FAILS);
      text.append(budget.cancelled() ? "" : text(suite.name(), outcome));
    }
    return text.toString();
  }

  private static String text(String name, CommittedSuite.Outcome ran) {
    if (ran.end() != CommittedSuite.End.RAN) {
      return "%s: %s\n".formatted(name, ran.problem());
    }
    StringBuilder text =
        new StringBuilder(
            "%s: %d tests run, %d changed\n"
                .formatted(name, ran.tests().size(), ran.failures().size()));
    ran.failures()
        .forEach(
            it -> text.append("  %s: %s\n".formatted(it.title(), CommittedSuite.explanation(it))));
    return text.toString();
  }

  /** Whether a suite has judged the results of the function in a folder. */
  public boolean judges(Path function) {
    return verdicts.getOrDefault(moduleOf(function), Verdict.NO_SUITE) != Verdict.NO_SUITE;
  }

  /** Whether that suite fails, or cannot be run. */
  public boolean fails(Path function) {
    return verdicts.get(moduleOf(function)) == Verdict.FAILS;
  }

  /** The number of such suites. */
  public long failed() {
    return verdicts.values().stream().filter(Verdict.FAILS::equals).count();
  }

  private static Path moduleOf(Path function) {
    return ProjectFiles.real(function).resolveSibling("");
  }

  private static Path rootOf(Path function) {
    return InputsFile.origin(SuiteStore.read(function.resolve(InputsFile.PATH)), function).folder();
  }
}
