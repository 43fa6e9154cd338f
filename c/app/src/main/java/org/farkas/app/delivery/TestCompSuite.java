package org.farkas.app.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.base.Category;
import org.farkas.base.ContentHash;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.SuitePlan;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.job.Delivered;
import org.farkas.job.Version;
import org.farkas.job.output.OutputFile;
import org.farkas.report.Remark;

/** Suites in the format of Test-Comp, of tests that pass as plain programs. */
public record TestCompSuite(String criterion, Path file) {
  /** Seconds since 1970 that files are to bear instead of the time when they are made. */
  private static final String EPOCH = "SOURCE_DATE_EPOCH";

  /**
   * The files of the tests that enter through a function, with their archive.
   *
   * @param before the remarks on the planned tests; the result has them as they hold for this suite
   */
  public Delivered of(
      EmissionRequest tried, String function, SuitePlan plan, Map<String, Remark> before) {
    EmissionRequest request = tried.only(test -> test.inputs().kind().unit().equals(function));
    List<EmittedFile> files = new TestComp().files(request, purpose(request, function));
    List<EmittedFile.LeftOut> leftOut = files.getFirst().leftOut();
    Map<String, String> reasons = new HashMap<>();
    leftOut.forEach(test -> reasons.put(test.id(), test.reason()));
    Set<String> ids = request.tests().stream().map(EmissionTest::id).collect(Collectors.toSet());
    Map<String, Remark> remarks = new HashMap<>(before);
    for (SuitePlan.PlannedTest test : plan.tests()) {
      String id = EmissionTests.id(test.name());
      if (reasons.containsKey(id)) {
        remarks.put(test.name(), new Remark.LeftOut(reasons.get(id)));
      } else if (ids.contains(id) && !test.clean()) {
        remarks.put(test.name(), new Remark.Faulting());
      } else if (ids.contains(id) && before.get(test.name()) instanceof Remark.LeftOut) {
        remarks.remove(test.name());
      }
    }
    if (!leftOut.isEmpty() && leftOut.size() == request.tests().size()) {
      return new Delivered(
          List.of(), remarks, Optional.of(impossible(function, leftOut.getFirst().reason())));
    }
    List<OutputFile> suite = new ArrayList<>();
    for (EmittedFile each : files) {
      suite.add(OutputFile.text(TestCompArchive.FOLDER + "/" + each.name(), each.content(), true));
    }
    suite.add(TestCompArchive.of(suite));
    return new Delivered(suite, remarks, Optional.empty());
  }

  private TestComp.Purpose purpose(EmissionRequest request, String function) {
    boolean narrow = request.compilerFlags().contains("-m32");
    return new TestComp.Purpose(
        "Farkas " + Version.text(),
        TestComp.specification(criterion, function),
        file.getFileName().toString(),
        hash(file),
        function,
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
