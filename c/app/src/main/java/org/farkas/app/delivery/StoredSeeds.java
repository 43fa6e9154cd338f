package org.farkas.app.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.committed.LastRun;
import org.farkas.app.committed.RecordFile;
import org.farkas.base.DiagnosticException;
import org.farkas.job.output.Manifest;
import org.farkas.job.output.ResultFolders;
import org.farkas.job.project.JustificationHistory;
import org.farkas.model.RunEnd;
import org.farkas.replay.store.CompactScenario;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.StoredTest;
import org.farkas.replay.store.SuiteStore;
import org.farkas.report.Outline;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.farkas.search.Finding;
import org.farkas.search.StrategyResult;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.calls.Repetitions;

/**
 * Tests of a function that were stored earlier, as far as they still fit it.
 *
 * @param tests by what a reader calls them
 * @param messages what is to be said of others
 */
public record StoredSeeds(List<Seed> tests, List<String> messages) {
  /**
   * A stored test.
   *
   * @param clean whether nothing went wrong in its run then
   */
  public record Seed(StoredTest stored, InputVector inputs, boolean clean) {
    public String name() {
      return stored.id();
    }
  }

  /**
   * Looks for a function's stored tests.
   *
   * @param folder of one unit, or of several units, or one that holds suites as files
   * @throws DiagnosticException if there is no such folder
   */
  public static StoredSeeds of(
      Path folder, UnitEngine engine, String function, GenerateOptions options) {
    check(folder);
    SourceModel source = engine.source();
    List<Seed> tests = new ArrayList<>();
    List<String> messages = new ArrayList<>();
    for (Path file : files(folder, function)) {
      try {
        StoredSuite suite = SuiteStore.read(file);
        if (suite.function().equals(function)) {
          Set<String> unclean =
              Set.of(suite.settings().getOrDefault(InputsFile.UNCLEAN, "").split(" "));
          for (StoredTest test : suite.tests()) {
            SeedFit.Fitted fitted = test.fitted(source);
            if (fitted.inputs().isPresent()) {
              InputVector inputs = fitted.inputs().get();
              tests.add(new Seed(test, inputs, !unclean.contains(test.id())));
            } else {
              messages.add(
                  "stored test %s of %s is left out: %s"
                      .formatted(
                          test.id(),
                          file,
                          missingEntry(test.inputs(), source).orElse(fitted.reason())));
            }
          }
        }
      } catch (DiagnosticException e) {
        messages.add(e.diagnostic().message());
      }
    }
    if (tests.isEmpty()) {
      addCommitted(folder, engine, function, options, new StoredSeeds(tests, messages));
    }
    return new StoredSeeds(tests, messages);
  }

  /** A fresh clone has only the scenarios of its tests. */
  private static void addCommitted(
      Path folder, UnitEngine engine, String function, GenerateOptions options, StoredSeeds all) {
    FunctionInfo unit = engine.source().function(function).orElseThrow();
    RecordFile.in(folder).values().stream()
        .flatMap(it -> it.sections().stream())
        .filter(it -> it.function().name().equals(function) && unit.callable())
        .flatMap(it -> it.entries().stream())
        .filter(it -> !it.name().isEmpty())
        .forEach(
            test ->
                CompactScenario.read(test.scenario(), unit.qualifiedName())
                    .map(it -> engine.inputsOf(it, function, options))
                    .ifPresent(
                        fitted ->
                            fitted
                                .inputs()
                                .ifPresentOrElse(
                                    it ->
                                        all.tests.add(
                                            new Seed(
                                                new StoredTest(test.name(), it, RunEnd.RETURNED),
                                                it,
                                                true)),
                                    () ->
                                        all.messages.add(
                                            "stored test %s is left out: %s"
                                                .formatted(test.name(), fitted.reason())))));
  }

  /** Why the program lacks the entry that a test runs; empty if it has it. */
  private static Optional<String> missingEntry(InputVector inputs, SourceModel source) {
    EntryKind kind = inputs.kind();
    if (source.function(kind.name()).isPresent()) {
      return Optional.empty();
    }
    if (source.function(kind.withoutReads().name()).isPresent()) {
      return Optional.of("it sets values for volatile reads, but --volatile-reads is not given");
    }
    return Optional.of(
        kind.isPrepared()
            ? "its setup function or the API of its handles has changed"
            : "it makes %d calls, more than --calls allows".formatted(Repetitions.calls(inputs)));
  }

  /** Fails if there is no such folder. */
  public static void check(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw DiagnosticException.user(
          "seeds-missing",
          "there is no folder " + folder,
          "give an output folder of 'farkas generate', or a folder that contains inputs.json");
    }
  }

  private static Set<Path> files(Path folder, String function) {
    Set<Path> files = new LinkedHashSet<>();
    files.add(folder.resolve(function).resolve(InputsFile.PATH));
    files.add(folder.resolve(InputsFile.PATH));
    for (Path module : ResultFolders.in(folder.resolve(ResultFolders.MODULES))) {
      files.add(module.resolve(function).resolve(InputsFile.PATH));
    }
    RecordFile.ofExtraSuites(folder).forEach(it -> files.add(it.resolveSibling(InputsFile.NAME)));
    files.removeIf(file -> !Files.isRegularFile(file));
    if (!files.isEmpty()) {
      return files; // an output folder has other JSON files, which hold no tests
    }
    try (Stream<Path> all = Files.list(folder)) {
      all.filter(file -> file.toString().endsWith(".json")).sorted().forEach(files::add);
    } catch (IOException e) {
      throw DiagnosticException.user(
          "file-unreadable", "can't read " + folder + ": " + e.getMessage(), "");
    }
    files.removeIf(
        file ->
            !Files.isRegularFile(file)
                || file.endsWith(ResultJson.FILE_NAME)
                || file.endsWith(Outline.FILE_NAME)
                || file.endsWith(ProjectJson.FILE_NAME)
                || file.endsWith(JustificationHistory.FILE_NAME)
                || file.endsWith(LastRun.FILE_NAME)
                || file.endsWith(Manifest.FILE_NAME));
    return files;
  }

  public List<InputVector> inputs() {
    return tests.stream().map(Seed::inputs).toList();
  }

  /** Those with some inputs. */
  public StoredSeeds only(Predicate<InputVector> wanted) {
    return new StoredSeeds(
        tests.stream().filter(it -> wanted.test(it.inputs())).toList(), messages);
  }

  /** What is to be said of those that are neither tests nor findings now. */
  public List<String> notKept(StrategyResult result) {
    List<InputVector> kept = new ArrayList<>();
    result.candidates().forEach(each -> kept.add(each.inputs()));
    result.findings().stream().map(Finding::inputs).forEach(kept::add);
    return tests.stream()
        .filter(Seed::clean)
        .filter(seed -> !kept.contains(seed.inputs()))
        .map(
            seed ->
                "stored test %s is not kept: it faults, or its inputs are not"
                        .formatted(seed.name())
                    + " valid")
        .toList();
  }
}
