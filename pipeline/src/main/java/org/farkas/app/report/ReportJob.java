package org.farkas.app.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.committed.LastRun;
import org.farkas.job.UserInterface;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.OutputLayout;
import org.farkas.report.ci.SarifReport;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Evidence;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.LineExplanation;
import org.farkas.report.coverage.OpenPoints;
import org.farkas.report.coverage.Printable;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Traceability;
import org.farkas.report.html.HtmlReport;
import org.jspecify.annotations.NullMarked;

/** Writes the reports of an output folder, or explains one line of it. */
@NullMarked
public final class ReportJob {
  private static final String FOLDER = "report";

  /** Holds the fingerprint of the results from which the reports were made. */
  private static final String STAMP = OutputLayout.REPORT_STAMP;

  /** The same for the evidence folder, which is a record and is replaced only on request. */
  private static final String EVIDENCE_STAMP = ".farkas-evidence";

  private final ResultFolder results;
  private final Optional<Path> sourceRoot;
  private final UserInterface user;
  private Optional<Path> requirements;

  /**
   * Creates a job.
   *
   * @param sourceRoot where to look for source files first
   * @param languages for the results that the folder may hold
   */
  public ReportJob(
      Path out, Optional<Path> sourceRoot, ResultLanguage.Choice languages, UserInterface user) {
    this.results = new ResultFolder(out, languages);
    this.sourceRoot = sourceRoot;
    this.user = user;
    this.requirements = LastRun.read(out).flatMap(it -> it.requirements(out)).filter(Files::exists);
  }

  /** Takes the file that the options name, if any, in place of that of the last run. */
  public ReportJob withRequirements(Settings settings) {
    requirements = settings.find(Options.REQUIREMENTS).or(() -> requirements);
    return this;
  }

  /** The folders of those results of the last run that call a target infeasible. */
  public static List<Path> unitsWithProofs(Path out, ResultLanguage.Choice languages) {
    ResultFolder results = new ResultFolder(out, languages);
    return results.read(results.project(), List.of()).stream()
        .filter(it -> it.get("targets").path("infeasible").asInt() > 0)
        .map(StoredUnit::folder)
        .toList();
  }

  /**
   * Writes the HTML report, the formats that are asked for, and those that the folder has already.
   *
   * @param allFindings whether the formats for CI also list the less likely faults
   * @return the main file of each format
   */
  public List<Path> write(Set<ReportFormat> asked, boolean allFindings) {
    return write(asked, allFindings, true);
  }

  private List<Path> write(Set<ReportFormat> asked, boolean allFindings, boolean checked) {
    String fingerprint = results.fingerprint();
    Coverage coverage = read(_ -> checked);
    coverage.warnings().forEach(each -> user.note(Printable.line(each)));
    Coverage forCi = allFindings ? coverage : coverage.withLikelyFindings();
    OutputFolder folder = folder();
    List<ReportFormat> formats = formats(asked);
    Set<String> written = new HashSet<>();
    for (ReportFormat format : formats) {
      format.render(
          format == ReportFormat.HTML ? coverage : forCi,
          (path, text) -> {
            folder.store(OutputFile.text(path, text, false));
            written.add(path.substring(path.lastIndexOf('/') + 1));
          });
    }
    if (formats.contains(ReportFormat.SARIF)) {
      SarifReport.omission(forCi).ifPresent(user::note);
    }
    folder.retain(HtmlReport.SOURCES, written);
    // Links and requirements are read from files that the fingerprint does not cover.
    folder.store(
        OutputFile.text(
            STAMP, coverage.traceability().equals(Traceability.NONE) ? fingerprint : "", false));
    if (formats.contains(ReportFormat.EVIDENCE)) {
      writeEvidence(coverage, folder);
      folder.store(OutputFile.text(EVIDENCE_STAMP, fingerprint, false));
    } else if (Files.exists(file(ReportFormat.EVIDENCE))
        && !ResultFolder.text(folder.path().resolve(EVIDENCE_STAMP)).equals(fingerprint)) {
      user.note(
          "%s is about earlier results; farkas report --format evidence replaces it"
              .formatted(folder.path().resolve(EvidenceFolder.NAME)));
    }
    return formats.stream().map(this::file).toList();
  }

  private void writeEvidence(Coverage coverage, OutputFolder folder) {
    EvidenceReader reader = new EvidenceReader(results, sourceRoot);
    Evidence evidence = reader.read(coverage);
    EvidenceFolder.write(folder, evidence, reader.copies());
    OpenPoints.of(evidence).forEach(each -> user.note("evidence: " + Printable.line(each.text())));
  }

  /**
   * What {@code generate} does: writes reports for a project, on request, or where older ones would
   * be outdated. It checks certificates only for evidence, and keeps reports whose results are
   * unchanged.
   */
  public List<Path> update(Set<ReportFormat> asked, boolean byDefault, boolean allFindings) {
    boolean wanted =
        !asked.isEmpty() || (byDefault && results.isProject()) || wasWritten(ReportFormat.HTML);
    if (!wanted || results.isEmpty()) {
      return List.of();
    }
    // The CI formats hold absolute paths, so they are never kept.
    boolean current =
        requirements.isEmpty()
            && formats(asked).equals(List.of(ReportFormat.HTML))
            && Files.exists(file(ReportFormat.HTML))
            && ResultFolder.text(results.path().resolve(FOLDER).resolve(STAMP))
                .equals(results.fingerprint());
    return current
        ? List.of(file(ReportFormat.HTML))
        : write(asked, allFindings, asked.contains(ReportFormat.EVIDENCE));
  }

  /** What the results say of one line. Only the certificates that it may need are checked. */
  public LineExplanation explain(String file, int line) {
    return checking(it -> LineQuery.find(it, file, line), LineExplanation::sites);
  }

  /** The same for a file, given by its absolute path. */
  public FileCoverage file(Path path) {
    return checking(it -> LineQuery.file(it, path.toString()), FileCoverage::sites);
  }

  private <T> T checking(Function<Coverage, T> query, Function<T, List<Site>> sites) {
    T unchecked = query.apply(read(_ -> false));
    List<Path> certificates =
        sites.apply(unchecked).stream()
            .flatMap(site -> site.targets().stream())
            .flatMap(target -> target.explanation().proofs().stream())
            .map(proof -> results.path().resolve(proof.certificate()))
            .toList();
    Predicate<Path> needed = unit -> certificates.stream().anyMatch(each -> each.startsWith(unit));
    return certificates.isEmpty() ? unchecked : query.apply(read(needed));
  }

  private Coverage read(Predicate<Path> checked) {
    return CoverageReader.read(
        results, sourceRoot, new Proofs(results.path(), checked), requirements);
  }

  private List<ReportFormat> formats(Set<ReportFormat> asked) {
    return Stream.of(ReportFormat.values())
        .filter(
            each ->
                each == ReportFormat.HTML
                    || asked.contains(each)
                    || (each != ReportFormat.EVIDENCE && wasWritten(each)))
        .toList();
  }

  private boolean wasWritten(ReportFormat format) {
    return Files.exists(file(format)) && folder().mayWrite(format.file());
  }

  private OutputFolder folder() {
    return new OutputFolder(results.path().resolve(FOLDER), "", true);
  }

  private Path file(ReportFormat format) {
    return results.path().resolve(FOLDER).resolve(format.file());
  }
}
