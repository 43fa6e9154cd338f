package org.farkas.app.project.function;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.app.GenerateOptions;
import org.farkas.app.StoredPaths;
import org.farkas.app.UnitEngine;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.json.CertificateJson;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.job.Delivered;
import org.farkas.job.Subject;
import org.farkas.job.UnitOutcome;
import org.farkas.job.Version;
import org.farkas.job.output.OutputFile;
import org.farkas.model.Decision;
import org.farkas.report.Report;
import org.farkas.report.SearchResult;
import org.farkas.search.StrategyResult;
import org.jspecify.annotations.NullMarked;

/**
 * The result of a named function, in the layout of its own folder.
 *
 * @param replacement see {@link #replacing}
 */
@NullMarked
record FunctionOutput(
    GenerateOptions options,
    UnitEngine engine,
    Subject.Unit unit,
    StrategyResult result,
    SearchResult found,
    SuitePlan plan,
    List<String> notes,
    Function<Set<Integer>, Optional<UnitOutcome>> replacement)
    implements UnitOutcome {

  private static final String VALUES_HINT =
      "a comparison that is only returned or stored is not a decision; use --criterion values to"
          + " test both results";

  @Override
  public Report.Header header() {
    Set<String> functions = new HashSet<>(Set.of(unit.function()));
    unit.ledger().targets().forEach(each -> functions.add(each.function()));
    return new Report.Header(
        Version.text(),
        engine.source().language().label(),
        options.file().toString(),
        engine.sourceHash(),
        unit.function(),
        options.criterion().name(),
        options.strategy().name(),
        options.work().seed(),
        options.precondition(),
        options.source().entries().calls().asked(unit.function()),
        engine.volatileReads(unit.function()),
        engine.missingProtection(),
        engine.source().dataModel().ofTarget(),
        engine.source().shownNames(functions));
  }

  @Override
  public Delivered deliver(SuitePlan plan) {
    return engine.deliver(delivery(plan));
  }

  @Override
  public Optional<Delivered> draft(SuitePlan plan) {
    return engine.draft(delivery(plan));
  }

  @Override
  public Optional<UnitOutcome> replacing(Set<Integer> tests, Report report) {
    return replacement.apply(tests);
  }

  private UnitEngine.Delivery delivery(SuitePlan plan) {
    return new UnitEngine.Delivery(unit.function(), options, result, plan, unit.folder());
  }

  @Override
  public Report complete(Report report, SuitePlan plan) {
    boolean onlyValues =
        report.items().stream().allMatch(item -> item.kind() == Target.Kind.ENTRY)
            && !options.criterion().onRequest().contains(Decision.Kind.VALUE)
            && engine.compares(unit.function());
    if (onlyValues) {
      return report.withHint(VALUES_HINT);
    }
    return report.items().stream()
        .filter(item -> item.kind() == Target.Kind.POSTCONDITION)
        .findFirst()
        .map(item -> report.withHint(postcondition(item)))
        .orElse(report);
  }

  private static String postcondition(Report.Item violation) {
    return "postcondition `%s` ".formatted(violation.text())
        + switch (violation.verdict()) {
          case Verdict.Covered _ -> "is violated";
          case Verdict.Infeasible proof -> "holds: certificate " + proof.certificate();
          case Verdict.Open open -> "is not decided: " + open.text();
        };
  }

  @Override
  public List<OutputFile> certificates() {
    return result.certificates().stream()
        .map(
            each ->
                OutputFile.text(
                    CertificateFiles.path(each.id()), CertificateJson.write(each, basis()), false))
        .toList();
  }

  private CertificateBasis basis() {
    StoredPaths paths = StoredPaths.asGiven(options.source());
    return CertificateFiles.basis(
        options,
        engine.source(),
        paths,
        engine.programHash(paths.flags()),
        result.effort().refutedByFallback());
  }
}
