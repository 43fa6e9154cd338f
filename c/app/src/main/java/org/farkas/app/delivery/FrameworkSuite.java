package org.farkas.app.delivery;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.StyledEmitter;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.replay.trial.FrameworkLibrary;
import org.farkas.replay.trial.FrameworkTrial;
import org.farkas.replay.trial.TrialFailure;
import org.farkas.replay.trial.TrialSource;

/**
 * Suites for a framework.
 *
 * @param library empty if it is not installed here; then nothing is tried with it
 */
public record FrameworkSuite(TestFramework framework, Optional<FrameworkLibrary> library) {
  /** What is to be known before a run. */
  public Optional<String> remark() {
    return library.isPresent() ? Optional.empty() : Optional.of(notTried());
  }

  private String notTried() {
    return "the suites are checked as plain programs only, because %s is not installed (%s)"
        .formatted(framework.title(), framework.howToGet());
  }

  /** The files of the tests, tried as far as that is possible here. */
  Attempt of(EmissionRequest all, TrialSource source) {
    return of(all, source, false);
  }

  /** The suite, if the framework is installed and all tests pass as they are. */
  Optional<Attempt> atOnce(EmissionRequest all, TrialSource source) {
    try {
      return library.map(_ -> of(all, source, true)).filter(Attempt.Passed.class::isInstance);
    } catch (RuntimeException e) {
      DebugLog.failure("the suite needs a trial as a plain program", e);
      return Optional.empty();
    }
  }

  private Attempt of(EmissionRequest all, TrialSource source, boolean first) {
    EmissionRequest request = all.only(test -> test.finding().isEmpty());
    StyledEmitter emitter = new StyledEmitter(framework);
    List<EmittedFile> draft = emitter.emit(request);
    int written = request.tests().size() - draft.stream().mapToInt(it -> it.leftOut().size()).sum();
    if (written == 0 || library.isEmpty()) {
      return new Attempt.Passed(draft);
    }
    SortedSet<String> macros = new TreeSet<>(request.workarounds().macros());
    boolean more =
        macros.addAll(
            source.hiddenNames(draft.getFirst(), request.source(), library.get().compileFlags()));
    List<EmittedFile> files = more ? emitter.emit(request.undefining(macros)) : draft;
    Optional<TrialFailure> failure =
        new FrameworkTrial(library.get(), source, first).problem(files, written);
    return failure.isEmpty()
        ? new Attempt.Passed(files)
        : Attempt.failed(
            files.getFirst(),
            failure.get(),
            " (only with %s)".formatted(framework.title()),
            refused(files.getFirst().name(), failure.get().reason()));
  }

  private DiagnosticException refused(String name, String what) {
    return DiagnosticException.unsupported(
        "suite-refused-by-framework",
        "%s was not written, because it does not work with %s: %s"
            .formatted(name, framework.title(), what),
        "names in the source may clash with those of the framework; try --framework plain");
  }
}
