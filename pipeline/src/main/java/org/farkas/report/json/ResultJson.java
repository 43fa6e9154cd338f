package org.farkas.report.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.pairs.Coupling;
import org.farkas.model.Assumption;
import org.farkas.model.OracleVerdict;
import org.farkas.report.InputValue;
import org.farkas.report.ModuleReport;
import org.farkas.report.Remark;
import org.farkas.report.Report;
import org.farkas.report.Totals;

/** Writes a report as {@code result.json}; see {@code docs/formats/result.schema.json}. */
public final class ResultJson {
  public static final String FILE_NAME = "result.json";

  /** The version of the format. Adding a member does not change it. */
  static final int FORMAT = 1;

  private final JsonGenerator json;

  private ResultJson(JsonGenerator json) {
    this.json = json;
  }

  /** The file's text. */
  public static String write(Report report) {
    return JsonText.of(json -> new ResultJson(json).report(report));
  }

  private void report(Report report) throws IOException {
    json.writeStartObject();
    header(report);
    JsonText.objects(json, "items", report.items(), this::item);
    JsonText.objects(json, "conditions", report.conditions(), this::condition);
    JsonText.objects(json, "decisions", report.decisions(), this::decision);
    JsonText.objects(json, "tests", report.tests(), this::test);
    CommonMembers.flag(json, "minimalSuite", report.minimalSuite());
    paths(report.paths());
    JsonText.objects(json, "findings", report.findings(), this::finding);
    JsonText.objects(
        json, "requiredPreconditions", report.requiredPreconditions(), this::precondition);
    JsonText.objects(json, "replayMismatches", report.replayMismatches(), this::mismatch);
    effort(report.effort());
    json.writeEndObject();
  }

  private void header(Report report) throws IOException {
    Report.Header header = report.header();
    json.writeNumberField("format", FORMAT);
    json.writeObjectFieldStart("tool");
    json.writeStringField("name", "farkas");
    json.writeStringField("version", header.toolVersion());
    json.writeEndObject();
    json.writeObjectFieldStart("unit");
    json.writeStringField("file", header.file());
    json.writeStringField("function", header.function());
    json.writeEndObject();
    json.writeStringField("language", header.language());
    if (!header.names().isEmpty()) {
      json.writeObjectFieldStart("names");
      for (Map.Entry<String, String> each : header.names().entrySet()) {
        json.writeStringField(each.getKey(), each.getValue());
      }
      json.writeEndObject();
    }
    json.writeStringField("sourceHash", header.sourceHash());
    json.writeStringField("criterion", header.criterion());
    json.writeStringField("strategy", header.strategy());
    if (header.precondition().isPresent()) {
      json.writeStringField("precondition", header.precondition().get());
    }
    if (header.calls() > 1) {
      json.writeNumberField("calls", header.calls());
    }
    if (header.volatileReads() > 0) {
      json.writeNumberField("volatileReads", header.volatileReads());
    }
    if (header.missingProtection().isPresent()) {
      RecordJson.write(json, "missingProtection", header.missingProtection().get());
    }
    json.writeNumberField("seed", header.seed());
    totals(report.totals());
    if (report.criteria().size() > 1) {
      JsonText.objects(json, "criteria", report.criteria(), name -> criterion(report, name));
    }
  }

  private void criterion(Report report, String name) throws IOException {
    json.writeStringField("criterion", name);
    totals(report.totalsOf(name));
    RecordJson.write(json, "items", report.itemsOf(name).stream().map(Report.Item::id).toList());
  }

  private void totals(Totals totals) throws IOException {
    json.writeObjectFieldStart("targets");
    CommonMembers.counts(json, totals);
    if (totals.byExistingTests() > 0) {
      json.writeNumberField("byExistingTests", totals.byExistingTests());
    }
    json.writeEndObject();
    json.writeObjectFieldStart("percentCovered");
    json.writeNumberField("ofAll", totals.percentOfAll(totals.covered()));
    json.writeNumberField("ofFeasible", totals.percentOfFeasible(totals.covered()));
    json.writeEndObject();
  }

  private void item(Report.Item item) throws IOException {
    json.writeStringField("id", item.id());
    json.writeStringField("key", item.key());
    json.writeStringField("function", item.function());
    json.writeStringField("kind", item.kind().label());
    CommonMembers.place(json, item.where());
    json.writeStringField("text", item.text());
    json.writeStringField("outcome", item.outcome());
    if (item.defUse().isPresent()) {
      json.writeStringField("variable", item.defUse().get().variable());
      json.writeNumberField("defLine", item.defUse().get().definitionLine());
      json.writeStringField("use", item.defUse().get().use().label());
    }
    if (item.tree().isPresent()) {
      RecordJson.write(json, "tree", item.tree().get());
    }
    switch (item.verdict()) {
      case Verdict.Covered _ -> verdict("covered", item, null, null);
      case Verdict.Infeasible infeasible -> verdict("infeasible", item, infeasible, null);
      case Verdict.Open open -> verdict("open", item, null, open);
    }
  }

  private void verdict(
      String name, Report.Item item, Verdict.Infeasible infeasible, Verdict.Open open)
      throws IOException {
    json.writeStringField("verdict", name);
    RecordJson.write(json, "tests", item.tests());
    CommonMembers.flag(json, "notInSuite", item.notInSuite());
    CommonMembers.flag(json, "byExistingTests", item.byExistingTests());
    json.writeStringField("certificate", infeasible == null ? null : infeasible.certificate());
    assumptions(infeasible == null ? List.of() : infeasible.assumptions());
    json.writeStringField("reason", open == null ? null : open.summary());
    json.writeStringField("reasonKind", open == null ? null : open.kind().label());
    if (open != null) {
      RecordJson.write(json, "remedy", open.reason().remedy());
    }
  }

  private void assumptions(List<Assumption> all) throws IOException {
    RecordJson.write(json, "assumptions", all.stream().map(Assumption::toString).toList());
    if (!all.isEmpty()) {
      RecordJson.write(
          json, "assumptionForms", all.stream().map(each -> each.form().orElse(null)).toList());
    }
  }

  private void condition(Report.ConditionEntry condition) throws IOException {
    json.writeStringField("id", condition.id());
    json.writeStringField("decision", condition.decision());
    CommonMembers.place(json, condition.where());
    json.writeStringField("text", condition.text());
    pair("masking", condition.masking());
    pair("uniqueCause", condition.uniqueCause());
    if (condition.coupling().isPresent()) {
      Coupling coupling = condition.coupling().get();
      json.writeObjectFieldStart("coupling");
      json.writeStringField("kind", coupling.strong() ? "strong" : "weak");
      RecordJson.write(
          json, "conditions", coupling.conditions().stream().map(each -> "c" + each.id()).toList());
      json.writeEndObject();
    }
  }

  private void pair(String name, Optional<Report.Pair> pair) throws IOException {
    if (pair.isEmpty()) {
      json.writeNullField(name);
      return;
    }
    json.writeObjectFieldStart(name);
    json.writeObjectFieldStart("true");
    json.writeStringField("test", pair.get().testWhenTrue());
    json.writeStringField("row", pair.get().rowWhenTrue());
    json.writeEndObject();
    json.writeObjectFieldStart("false");
    json.writeStringField("test", pair.get().testWhenFalse());
    json.writeStringField("row", pair.get().rowWhenFalse());
    json.writeEndObject();
    json.writeEndObject();
  }

  private void decision(Report.DecisionEntry decision) throws IOException {
    json.writeStringField("id", decision.id());
    json.writeStringField("function", decision.function());
    CommonMembers.place(json, decision.where());
    json.writeStringField("text", decision.text());
    RecordJson.write(json, "conditions", decision.conditions());
    RecordJson.write(json, "rows", decision.rows());
    JsonText.objects(
        json,
        "missing",
        decision.missing(),
        row -> {
          json.writeStringField("values", row.values());
          json.writeBooleanField("outcome", row.outcome());
          json.writeStringField("reason", row.cause().text());
          RecordJson.write(json, "cause", row.cause());
        });
    json.writeNumberField("missingCount", decision.missingCount());
  }

  private void test(Report.TestEntry test) throws IOException {
    json.writeStringField("id", test.id());
    if (test.calls() > 1) {
      json.writeNumberField("calls", test.calls());
    }
    inputs(json, test.inputs());
    json.writeStringField("outcome", test.outcome().name().toLowerCase(Locale.ROOT));
    RecordJson.write(json, "covers", test.covers());
    String program = "compared";
    String reason = null;
    if (test.remark().isPresent()) {
      Remark remark = test.remark().get();
      reason = test.faultsInSuite() ? null : remark.reason();
      program =
          switch (remark) {
            case Remark.LeftOut _ -> "left out";
            case Remark.NotCompared _ -> "not compared";
            case Remark.Instrumented _ -> "instrumented";
            case Remark.Faulting _ -> "finding";
            case Remark.Existing _ -> "existing";
            case Remark.OfLibrary _ -> "library";
          };
    } else if (!test.clean()) {
      program = "finding";
    }
    if (test.fault().isPresent()) {
      json.writeStringField("fault", test.fault().get().text());
      RecordJson.write(json, "faultKind", test.fault().get().kind());
    }
    CommonMembers.flag(json, "faultsInSuite", test.faultsInSuite());
    CommonMembers.flag(json, "nativeOnly", test.nativeOnly());
    CommonMembers.flag(json, "redirected", test.redirected());
    json.writeStringField("program", program);
    json.writeStringField("reason", reason);
    if (test.oracle().isPresent()) {
      json.writeStringField("oracle", test.oracle().get().label());
    }
  }

  private void mismatch(Report.MismatchEntry mismatch) throws IOException {
    json.writeStringField("message", mismatch.message());
    inputs(json, mismatch.inputs());
  }

  /** Writes the member {@code inputs} of a test. */
  public static void inputs(JsonGenerator json, SequencedMap<String, InputValue> inputs)
      throws IOException {
    json.writeObjectFieldStart("inputs");
    for (var entry : inputs.entrySet()) {
      json.writeFieldName(entry.getKey());
      switch (entry.getValue()) {
        case InputValue.Whole whole -> json.writeNumber(whole.value());
        case InputValue.Real real when Double.isFinite(real.value()) ->
            json.writeNumber(real.toString());
        case InputValue.Real real -> json.writeString(real.toString());
        case InputValue.Text text -> json.writeString(text.toString());
        case InputValue.Word word -> json.writeString(word.toString());
      }
    }
    json.writeEndObject();
  }

  /** Several functions have their sums in the place of the figures of one. */
  private void paths(List<Report.Paths> all) throws IOException {
    if (all.isEmpty()) {
      json.writeNullField("paths");
      return;
    }
    json.writeObjectFieldStart("paths");
    if (all.size() == 1) {
      pathsOfFunction(all.getFirst());
    } else {
      json.writeNumberField("feasible", all.stream().mapToLong(Report.Paths::feasible).sum());
      json.writeNumberField("infeasible", all.stream().mapToLong(Report.Paths::infeasible).sum());
      json.writeBooleanField("complete", all.stream().allMatch(Report.Paths::complete));
      JsonText.objects(json, "functions", all, this::pathsOfFunction);
    }
    json.writeEndObject();
  }

  private void pathsOfFunction(Report.Paths paths) throws IOException {
    json.writeStringField("function", paths.function());
    json.writeNumberField("feasible", paths.feasible());
    json.writeNumberField("infeasible", paths.infeasible());
    json.writeBooleanField("complete", paths.complete());
    if (paths.enumeration().isPresent()) {
      enumeration(paths.enumeration().get());
    }
  }

  private void enumeration(Report.Enumeration found) throws IOException {
    RecordJson.write(json, "incompleteBecause", found.incompleteBecause());
    assumptions(found.assumptions());
    json.writeStringField("aliases", found.aliases());
    json.writeNumberField("tests", found.tests());
    json.writeNumberField("confirmed", found.confirmed());
    json.writeNumberField("cut", found.cut());
    json.writeNumberField("faulty", found.faulty());
    RecordJson.write(json, "infeasiblePrefixes", found.infeasiblePrefixes());
    JsonText.objects(
        json,
        "worst",
        found.worst(),
        worst -> {
          json.writeStringField("measure", worst.measure());
          json.writeNumberField("count", worst.count());
          json.writeNumberField("number", worst.number());
          json.writeStringField("path", worst.path());
          json.writeStringField("test", worst.test().orElse(null));
        });
    if (!found.verdicts().isEmpty()) {
      json.writeObjectFieldStart("oracle");
      for (OracleVerdict verdict : OracleVerdict.values()) {
        json.writeNumberField(verdict.label(), found.verdicts().getOrDefault(verdict, 0L));
      }
      json.writeEndObject();
      RecordJson.write(json, "failing", found.failing());
    }
    json.writeNumberField("engineMillis", found.engineMillis());
    json.writeNumberField("confirmationMillis", found.confirmationMillis());
  }

  private void finding(Report.FindingEntry finding) throws IOException {
    CommonMembers.finding(json, finding.kind(), finding.where(), finding.message(), finding.test());
    if (finding.rank() != ModuleReport.Rank.FAULT) {
      json.writeNumberField("rank", finding.rank().number());
      json.writeStringField("needs", finding.rank().needs());
    }
  }

  private void precondition(Report.PreconditionEntry precondition) throws IOException {
    if (!precondition.function().isEmpty()) {
      json.writeStringField("function", precondition.function());
    }
    json.writeStringField("parameter", precondition.parameter());
    CommonMembers.place(json, precondition.where());
    json.writeStringField("message", precondition.message());
    RecordJson.write(json, "kind", precondition.kind());
  }

  private void effort(Report.Effort effort) throws IOException {
    json.writeObjectFieldStart("effort");
    json.writeNumberField("wallMillis", effort.wallMillis());
    json.writeNumberField("solverQueries", effort.solverQueries());
    json.writeNumberField("solverMillis", effort.solverMillis());
    json.writeNumberField("instructions", effort.instructions());
    json.writeNumberField("states", effort.states());
    json.writeNumberField("peakMemoryBytes", effort.peakMemoryBytes());
    if (effort.refinement().isPresent()) {
      RecordJson.write(json, "refinement", effort.refinement().get());
    }
    json.writeEndObject();
  }
}
