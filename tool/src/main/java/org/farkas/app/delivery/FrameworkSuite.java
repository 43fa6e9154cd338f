package org.farkas.app.delivery;

import java.util.List;
import java.util.Optional;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.StyledEmitter;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.replay.trial.FrameworkLibrary;
import org.farkas.replay.trial.FrameworkTrial;
import org.farkas.replay.trial.TrialSource;

/**
 * Suites for a framework, of tests that pass as plain programs.
 *
 * @param library empty if it is not installed here; then nothing is tried with it
 */
public record FrameworkSuite(TestFramework framework, Optional<FrameworkLibrary> library)
    implements SuiteOutput {
  @Override
  public Optional<String> remark() {
    return library.isPresent() ? Optional.empty() : Optional.of(notTried());
  }

  private String notTried() {
    return "the suites are checked as plain programs only, because %s is not installed (%s)"
        .formatted(framework.title(), framework.howToGet());
  }

  @Override
  public Suite of(EmissionRequest request, TrialSource source) {
    List<EmittedFile> files = new StyledEmitter(framework).emit(request);
    List<EmittedFile> suite =
        files.stream().filter(each -> each.kind() != EmittedFile.Kind.FINDINGS).toList();
    long tests = request.tests().stream().filter(test -> test.finding().isEmpty()).count();
    long written = tests - suite.stream().mapToInt(each -> each.leftOut().size()).sum();
    Optional<String> problem =
        library
            .filter(_ -> written > 0)
            .flatMap(
                found ->
                    new FrameworkTrial(found, source).problem(suite, Math.toIntExact(written)));
    if (problem.isEmpty()) {
      return new Suite(files, Optional.empty());
    }
    List<EmittedFile> findings =
        files.stream().filter(each -> each.kind() == EmittedFile.Kind.FINDINGS).toList();
    return new Suite(findings, Optional.of(refused(suite.getFirst().name(), problem.get())));
  }

  private DiagnosticException refused(String name, String what) {
    return new DiagnosticException(
        Diagnostic.of(
            Category.UNSUPPORTED,
            "suite-refused-by-framework",
            "%s was not written, because it does not work with %s: %s"
                .formatted(name, framework.title(), what),
            "names in the source may clash with those of the framework; try --framework plain"));
  }
}
