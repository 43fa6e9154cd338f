package org.farkas.report.html;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.farkas.report.Qualification;
import org.farkas.report.TestOutcome;
import org.farkas.report.coverage.BoardVerdict;
import org.farkas.report.coverage.Evidence;
import org.farkas.report.coverage.Explanation;
import org.farkas.report.coverage.OpenPoints;
import org.farkas.report.coverage.Proof;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.coverage.TestCase;
import org.jspecify.annotations.NullMarked;

/**
 * The pages of an evidence folder, and the data of their templates.
 *
 * @param project the data of the coverage report, whose links start in {@link #COVERAGE}
 */
@NullMarked
public record EvidencePages(Evidence evidence, ProjectPage project, List<OpenPoints.Point> points) {
  /** Holds the copies of the output folder's files. */
  public static final String RESULTS = "results/";

  private static final String COVERAGE = "coverage/";

  /**
   * Infeasible targets that have the same certificates, assumptions and verdicts.
   *
   * @param outdated whether the source of one of them is not known to be the tested one
   */
  record ProofGroup(
      List<ProjectPage.InFile<TargetResult>> targets,
      List<Certificate> certificates,
      List<String> assumptions,
      boolean outdated) {
    /** The boards on which a test reaches one of the targets. */
    List<String> contradictedOn() {
      return targets.stream()
          .flatMap(each -> each.item().boards().stream())
          .filter(each -> each.status() == BoardTrace.Status.CONTRADICTED)
          .map(BoardVerdict::board)
          .distinct()
          .toList();
    }
  }

  /**
   * A certificate.
   *
   * @param link empty if the file is missing
   */
  record Certificate(Proof proof, String link) {}

  /** A test with the targets that it covers. */
  record GeneratedTest(TestCase test, List<ProjectPage.InFile<TargetResult>> targets) {}

  /** A test's outcome in a run. */
  record Outcome(TestOutcome test, boolean stale) {}

  /** The tests of one suite in one run. */
  record SuiteRun(String board, BoardRun.Suite suite, List<Outcome> outcomes) {}

  /** A copied file. */
  record FileLink(Evidence.StoredFile file, String link) {}

  /** A program of the self-check. */
  record Program(String name, String text) {}

  /** A self-check with its programs. */
  record SelfCheckDetails(Qualification stored, List<Program> programs) {}

  /** Passes the path and the text of each page to a consumer. */
  public static void render(Evidence evidence, BiConsumer<String, String> files) {
    HtmlReport.render(evidence.coverage(), (path, text) -> files.accept(COVERAGE + path, text));
    EvidencePages data =
        new EvidencePages(evidence, ProjectPage.of(evidence.coverage()), OpenPoints.of(evidence));
    files.accept("evidence.css", HtmlReport.resource("evidence/evidence.css"));
    for (String page : List.of("index", "scope", "tests", "self-check")) {
      files.accept(page + ".html", HtmlReport.template("evidence/" + page).execute(data));
    }
  }

  List<ProofGroup> proofs() {
    SequencedMap<Explanation, List<ProjectPage.InFile<TargetResult>>> groups =
        new LinkedHashMap<>();
    for (ProjectPage.InFile<TargetResult> each : gaps(Status.INFEASIBLE::equals)) {
      groups.computeIfAbsent(each.item().explanation(), _ -> new ArrayList<>()).add(each);
    }
    Set<String> unchanged =
        evidence.sources().stream()
            .filter(each -> each.state().good())
            .map(Evidence.Source::name)
            .collect(Collectors.toSet());
    Map<String, String> links =
        files().stream().collect(Collectors.toMap(each -> each.file().path(), FileLink::link));
    return groups.entrySet().stream()
        .sorted(Comparator.comparing(each -> Evidence.isConfirmed(each.getKey())))
        .map(
            each ->
                new ProofGroup(
                    each.getValue(),
                    each.getKey().proofs().stream()
                        .map(it -> new Certificate(it, links.getOrDefault(it.certificate(), "")))
                        .toList(),
                    each.getKey().assumptions(),
                    each.getValue().stream().anyMatch(it -> !unchanged.contains(it.file()))))
        .toList();
  }

  /** The name of the project's root folder. */
  String name() {
    return Objects.toString(evidence.coverage().root().getFileName(), "/");
  }

  List<ProjectPage.InFile<TargetResult>> open() {
    return gaps(Status::counts);
  }

  List<ProjectPage.InFile<TargetResult>> justified() {
    return gaps(Status.JUSTIFIED::equals);
  }

  private List<ProjectPage.InFile<TargetResult>> gaps(Predicate<Status> which) {
    return project.gaps().stream().filter(each -> which.test(each.item().status())).toList();
  }

  List<GeneratedTest> generated() {
    Map<Integer, List<ProjectPage.InFile<TargetResult>>> covered = new HashMap<>();
    for (ProjectPage.InFile<TargetResult> placed : ProjectPage.placed(evidence.coverage())) {
      for (TestCase test : placed.item().tests().all()) {
        covered.computeIfAbsent(test.number(), _ -> new ArrayList<>()).add(placed);
      }
    }
    return evidence.tests().stream()
        .map(test -> new GeneratedTest(test, covered.getOrDefault(test.number(), List.of())))
        .toList();
  }

  List<SuiteRun> suiteRuns() {
    List<SuiteRun> all = new ArrayList<>();
    for (Evidence.Run run : evidence.runs()) {
      for (BoardRun.Suite suite : run.stored().suites()) {
        boolean stale = run.stale().contains(suite);
        List<Outcome> outcomes = suite.tests().stream().map(it -> new Outcome(it, stale)).toList();
        all.add(new SuiteRun(run.board(), suite, outcomes));
      }
    }
    return all;
  }

  List<SelfCheckDetails> selfCheckDetails() {
    return evidence.selfChecks().stream()
        .map(Evidence.SelfCheck::stored)
        .map(
            stored ->
                new SelfCheckDetails(
                    stored,
                    stored.programs().entrySet().stream()
                        .map(each -> new Program(each.getKey(), each.getValue()))
                        .toList()))
        .toList();
  }

  List<FileLink> files() {
    return evidence.files().stream()
        .map(
            file ->
                new FileLink(file, file.state() == Evidence.State.MISSING ? "" : link(file.path())))
        .toList();
  }

  private static String link(String path) {
    return RESULTS
        + URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }
}
