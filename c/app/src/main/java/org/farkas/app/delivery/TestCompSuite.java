package org.farkas.app.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Category;
import org.farkas.base.ContentHash;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.job.Version;
import org.farkas.replay.trial.TrialSource;

/** Suites in the format of Test-Comp, of tests that pass as plain programs. */
public record TestCompSuite(TestComp format, String criterion) implements SuiteOutput {
  /** Seconds since 1970 that files are to bear instead of the time when they are made. */
  private static final String EPOCH = "SOURCE_DATE_EPOCH";

  @Override
  public Optional<String> remark() {
    return Optional.empty();
  }

  @Override
  public Attempt of(EmissionRequest request, TrialSource source) {
    List<EmittedFile> files = format.files(request, purpose(request, source));
    List<EmittedFile.LeftOut> leftOut = files.getFirst().leftOut();
    if (!leftOut.isEmpty() && leftOut.size() == request.tests().size()) {
      throw impossible(request.function(), leftOut.getFirst().reason());
    }
    return new Attempt.Passed(files);
  }

  private TestComp.Purpose purpose(EmissionRequest request, TrialSource source) {
    boolean narrow = source.flags().contains("-m32");
    return new TestComp.Purpose(
        "Farkas " + Version.text(),
        TestComp.specification(criterion, request.function()),
        source.sourceFile().getFileName().toString(),
        hash(source.sourceFile()),
        narrow ? "32bit" : "64bit",
        time().toString());
  }

  private static Instant time() {
    String epoch = Optional.ofNullable(System.getenv(EPOCH)).orElse("");
    return epoch.matches("\\d{1,11}")
        ? Instant.ofEpochSecond(Long.parseLong(epoch))
        : Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  private static String hash(Path file) {
    try {
      return ContentHash.ofBytes(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new DiagnosticException(
          Diagnostic.of(
              Category.RESOURCES,
              "source-not-readable",
              "can't read " + file + " again: " + e.getMessage(),
              "check that the file still exists"),
          e);
    }
  }

  private static DiagnosticException impossible(String function, String why) {
    return DiagnosticException.unsupported(
        "inputs-not-for-test-comp",
        "no test of %s() can be written for test-comp: %s".formatted(function, why),
        "this format needs a program whose inputs are calls of __VERIFIER_nondet_...; try"
            + " --framework plain");
  }
}
