package org.farkas.report.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.stream.Stream;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.report.AppliedJustification;
import org.farkas.report.BuildReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.Strength;
import org.farkas.report.Totals;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes {@code project.json}; see {@code docs/formats/project.schema.json}. */
@NullMarked
public final class ProjectJson {
  public static final String FILE_NAME = "project.json";
  private static final int FORMAT = 1;

  private final JsonGenerator json;
  private final ProjectReport report;

  private ProjectJson(JsonGenerator json, ProjectReport report) {
    this.json = json;
    this.report = report;
  }

  public static String write(ProjectReport report) {
    return JsonText.of(json -> new ProjectJson(json, report).project());
  }

  private void project() throws IOException {
    json.writeStartObject();
    json.writeNumberField("format", FORMAT);
    json.writeStringField("version", report.toolVersion());
    json.writeStringField("criterion", report.criterion());
    json.writeBooleanField("interrupted", report.interrupted());
    targets(report.totals(), report.justifiedTargets());
    if (report.existing().isPresent()) {
      RecordJson.write(json, "existingTests", report.existing().get());
    }
    if (!report.build().equals(BuildReport.NONE)) {
      RecordJson.write(json, "build", report.build());
    }
    JsonText.objects(json, "requirements", report.requirements(), this::requirement);
    JsonText.objects(json, "files", report.modules(), this::module);
    if (!report.orphanedTests().isEmpty()) {
      RecordJson.write(json, "orphanedTests", report.orphanedTests());
    }
    if (!report.libraries().isEmpty()) {
      RecordJson.write(json, "libraries", report.libraries());
      RecordJson.write(json, "strength", Strength.of(report));
    }
    RecordJson.write(json, "failures", report.failures());
    JsonText.objects(json, "untested", report.untested(), this::untested);
    JsonText.objects(json, "justifications", report.justifications(), this::justification);
    JsonText.objects(json, "findings", report.findings(), this::finding);
    json.writeEndObject();
  }

  private void targets(Totals totals, Stream<ModuleReport.Gap> gaps) throws IOException {
    targets(totals, gaps.filter(report::isJustified).count());
  }

  private void targets(Totals totals, long justified) throws IOException {
    json.writeObjectFieldStart("targets");
    CommonMembers.counts(json, totals);
    json.writeNumberField("justified", justified);
    if (report.existing().isPresent()) {
      json.writeNumberField("byExistingTests", totals.byExistingTests());
    }
    json.writeEndObject();
  }

  private void requirement(ProjectReport.Requirement requirement) throws IOException {
    json.writeStringField("criterion", requirement.criterion());
    CommonMembers.flag(json, "existingOnly", requirement.existingOnly());
    json.writeNumberField("required", requirement.percent());
    json.writeNumberField("reached", report.reached(requirement));
    json.writeBooleanField("met", report.meets(requirement));
    if (report.obstacle().isPresent()) {
      json.writeStringField("reason", report.obstacle().get());
    }
  }

  private void module(ModuleReport module) throws IOException {
    json.writeStringField("file", module.file());
    json.writeStringField("suite", module.suite().isEmpty() ? null : module.suite());
    json.writeNumberField("tests", module.tests());
    if (!report.libraries().isEmpty()) {
      json.writeNumberField("coveredByLibrary", module.coveredByLibrary());
    }
    targets(module.totals(), module.gaps().stream());
    JsonText.objects(
        json,
        "functions",
        module.functions(),
        function -> {
          json.writeStringField("name", function.name());
          json.writeStringField("file", function.file());
          targets(
              function.targets(),
              module.gaps().stream().filter(gap -> gap.function().equals(function.name())));
          json.writeBooleanField("reused", function.reused());
        });
    JsonText.objects(json, "gaps", module.gaps(), this::gap);
    RecordJson.write(json, "changes", module.changes());
  }

  private void gap(ModuleReport.Gap gap) throws IOException {
    json.writeStringField("key", gap.key());
    json.writeStringField("function", gap.function());
    CommonMembers.place(json, gap.where());
    json.writeStringField("text", gap.text());
    json.writeStringField("outcome", gap.outcome());
    json.writeStringField(
        "verdict",
        switch (gap.kind()) {
          case OPEN -> "open";
          case NOT_IN_SUITE -> "not in suite";
          case INFEASIBLE, INFEASIBLE_FROM_CALLERS -> "infeasible";
        });
    if (gap.kind().needsJustification()) {
      json.writeStringField("reason", gap.detail());
      if (!gap.cause().isEmpty()) {
        json.writeStringField("cause", gap.cause());
      }
    } else {
      json.writeStringField(
          "provedFor",
          gap.kind() == ModuleReport.GapKind.INFEASIBLE ? "direct call" : "every caller");
      json.writeStringField("certificate", gap.detail());
      CommonMembers.flag(json, "assumed", gap.assumed());
    }
    if (report.isJustified(gap)) {
      justifiedBy(report.justified().get(gap.key()));
    }
  }

  private void untested(Untested code) throws IOException {
    json.writeStringField("file", code.file());
    if (!code.function().isEmpty()) {
      json.writeNumberField("line", code.line());
      json.writeStringField("function", code.function());
    }
    json.writeStringField("reason", code.reason());
    json.writeNumberField("targets", code.targets());
    json.writeBooleanField("estimated", code.estimated());
    if (code.waits()) {
      json.writeBooleanField("waits", true);
    }
    RecordJson.write(json, "byCriterion", code.byCriterion());
    justifiedBy(report.excused().get(code));
  }

  private void justifiedBy(@Nullable AppliedJustification justification) throws IOException {
    if (justification != null) {
      json.writeStringField("justification", justification.reason());
      json.writeBooleanField("needsReview", justification.needsReview());
    }
  }

  private void justification(AppliedJustification justification) throws IOException {
    json.writeStringField("file", justification.where().file());
    json.writeNumberField("line", justification.where().line());
    json.writeStringField("subject", justification.subject());
    json.writeStringField("reason", justification.reason());
    if (!justification.hash().isEmpty()) {
      json.writeStringField("hash", justification.hash());
      json.writeStringField("reviewedHash", justification.reviewedHash());
      json.writeBooleanField("statesHash", justification.statesHash());
    }
    json.writeBooleanField("needsReview", justification.needsReview());
  }

  private void finding(ModuleReport.RankedFinding finding) throws IOException {
    CommonMembers.finding(json, finding.kind(), finding.where(), finding.message(), finding.test());
    json.writeNumberField("rank", finding.rank().number());
    json.writeStringField("needs", finding.rank().needs());
    json.writeStringField("function", finding.function());
  }
}
