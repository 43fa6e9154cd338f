package org.farkas.app.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.farkas.app.ScratchFolder;
import org.farkas.app.delivery.ModuleState;
import org.farkas.base.Budget;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;

/**
 * The suite of a C or C++ module, as an earlier run has left it in the output folder. Its run in
 * the sandbox is the only judge of whether the module's behaviour has changed.
 *
 * @param tests the folder to which the paths of the build are relative
 * @param file the module's source file
 * @param functions the names of those that the suite tests
 */
@NullMarked
public record CommittedSuite(Path tests, SuiteBuild build, String file, List<String> functions) {
  /** The time limit of one test, as in the trial before its delivery. */
  private static final long TEST_MILLIS = 10_000;

  /** What became of an attempt to run the suite. */
  public sealed interface Outcome {
    /** Empty if the suite has passed. */
    List<ModuleReport.Change> failures();
  }

  /** The suite has run. */
  public record Ran(int tests, List<ModuleReport.Change> failures) implements Outcome {}

  /** The suite does not compile or link. */
  public record NotBuilt(List<ModuleReport.Change> failures) implements Outcome {}

  /** The suite compiles copies of the sources, and an original has changed. */
  public record StaleCopies(List<ModuleReport.Change> failures) implements Outcome {}

  /** A file of the suite or its framework is missing. This says nothing about the source. */
  public record Unavailable(List<ModuleReport.Change> failures) implements Outcome {}

  /** Empty if the module has no suite. */
  public static Optional<CommittedSuite> of(Path tests, ModuleState state) {
    List<String> functions =
        state.report().functions().stream().map(ModuleReport.FunctionEntry::name).toList();
    return state.build().stream()
        .filter(build -> !build.parts().isEmpty())
        .findFirst()
        .map(build -> new CommittedSuite(tests, build, state.report().file(), functions));
  }

  /** The name of its main file. */
  public String name() {
    return build.parts().getFirst().source();
  }

  /** The titles of its tests, as its files list them. */
  public List<String> titles() {
    return TestListing.in(tests, build);
  }

  /** Builds the suite with the sources as they are now, and runs it. It changes no file. */
  public Outcome run(Budget budget) {
    for (SuiteBuild.Part part : build.ownParts()) {
      if (!Files.isRegularFile(tests.resolve(part.source()))) {
        return new Unavailable(ofSuite("cannot be run: " + part.source() + " is missing"));
      }
    }
    Optional<String> original = new StoredSuite(tests, tests, build).changedOriginal(build);
    if (original.isPresent()) {
      return new StaleCopies(
          ofSuite("its copies are older than " + original.get() + "; run farkas generate again"));
    }
    try (ScratchFolder scratch = ScratchFolder.create()) {
      HostRunner runner = HostRunner.inSandbox(scratch.path(), TEST_MILLIS, budget);
      Optional<String> missing = runner.missingFramework(tests, build);
      if (missing.isPresent()) {
        return new Unavailable(ofSuite("cannot be run: " + missing.get()));
      }
      List<TestOutcome> outcomes = runner.run(tests, build);
      if (outcomes.getFirst().status() == Status.NOT_BUILT) {
        return new NotBuilt(ofSuite("does not build: " + oneLine(outcomes.getFirst().cause())));
      }
      return new Ran(
          outcomes.size(),
          outcomes.stream()
              .filter(each -> !each.passed() && each.status() != Status.SKIPPED)
              .map(each -> change(each.title(), explanation(each)))
              .toList());
    }
  }

  private List<ModuleReport.Change> ofSuite(String difference) {
    return List.of(new ModuleReport.Change(file, name(), difference));
  }

  /** A change of one test. Its title names its function, unless the user has written it. */
  public ModuleReport.Change change(String title, String difference) {
    String function =
        functions.stream()
            .filter(each -> words(title).contains(words(each)))
            .max(Comparator.comparingInt(String::length))
            .orElse(file);
    return new ModuleReport.Change(function, title, difference);
  }

  private static String words(String name) {
    return ("_" + name + "_").replaceAll("[\\W_]+", "_");
  }

  private static String explanation(TestOutcome outcome) {
    List<String> parts = new ArrayList<>();
    outcome.differences().stream()
        .map(each -> "%s is %s, expected %s".formatted(each.what(), each.actual(), each.expected()))
        .forEach(parts::add);
    parts.add(outcome.cause());
    return oneLine(String.join("\n", parts));
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s*\\R\\s*", "; ");
  }
}
