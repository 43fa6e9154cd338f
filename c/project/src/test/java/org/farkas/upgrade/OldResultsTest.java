package org.farkas.report.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.SourceSpan;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.model.OpenReason;
import org.farkas.model.PreconditionKind;
import org.farkas.model.Remedy;
import org.farkas.report.ModuleReport;
import org.farkas.report.ReportSketch;
import org.farkas.trace.SourceSketch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LegacyResultsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path RELEASED =
      Path.of("../../cli/src/test/resources/compatibility/4939df9d/out/c/modules/valve");

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(AssumptionTemplate.class)
  void anOlderAssumptionIsShownLikeANewOne(AssumptionTemplate template) {
    Assumption fresh = template.of("a::b, c", "4", "d");
    List<Assumption> read = LegacyResults.withForms(List.of(fresh.in(Optional.empty())));
    assertThat(read.getFirst().form().orElseThrow().template()).isEqualTo(template);
    assertThat(read.getFirst().shown()).isEqualTo(fresh.shown());
  }

  @Test
  void anOlderResultGetsTheMembersOfANewOne() throws IOException {
    SourceSpan where = new SourceSpan("sketch.c", 9, 4);
    String text =
        ResultJson.write(
            ReportSketch.mcdc(new SourceSketch().decision("a && b"))
                .run(5, "b0 c0+ c1+ e0+")
                .open("c0.false", new OpenReason.InputBound(Assumption.NO_SHARING), where)
                .infeasible(
                    "c1.false",
                    "proof",
                    AssumptionTemplate.C_LOCALE.of("atoi"),
                    new Assumption(Assumption.Kind.RANGE, "x", "0..9", true))
                .precondition("f: p", "p is NULL", where, PreconditionKind.NOT_NULL)
                .precondition("q", "must be a union", where, PreconditionKind.REQUIREMENT)
                .precondition("u.p", "u.p holds no pointer", where, PreconditionKind.FAULT)
                .build());
    JsonNode fresh = JSON.readTree(text);
    assertThat(JsonSchema.validate(Path.of("../../docs/formats/result.schema.json"), fresh))
        .isEmpty();
    JsonNode old = fresh.deepCopy();
    for (String member : List.of("remedy", "assumptionForms", "cause")) {
      assertThat(old.findParents(member))
          .isNotEmpty()
          .allSatisfy(each -> ((ObjectNode) each).remove(member));
    }
    old.get("requiredPreconditions").forEach(each -> ((ObjectNode) each).remove("kind"));
    assertThat(LegacyResults.upgrade(old)).isEqualTo(fresh);
  }

  @ParameterizedTest
  @CsvSource({
    "decisions, 'infeasible: needs `a` true', INFEASIBLE",
    "decisions, 'open: needs `a` true', OPEN",
    "tests, 'next() is NULL (a.c:1:2)', NULL_FROM_STUB",
    "tests, 'p is NULL (a.c:1:2)', FAULT"
  })
  void olderRowsAndFaultsGetTheirKinds(String member, String text, String kind) throws IOException {
    JsonNode result =
        LegacyResults.upgrade(
            JSON.readTree(
                """
                {"decisions": [{"missing": [{"reason": "%1$s"}]}], "tests": [{"fault": "%1$s"}]}
                """
                    .formatted(text)));
    String path =
        member.equals("tests") ? "/tests/0/faultKind" : "/decisions/0/missing/0/cause/kind";
    assertThat(result.at(path).asText()).isEqualTo(kind);
  }

  @Test
  void anOlderStateKeepsItsOpenTargetsAndPreconditions() throws IOException {
    ObjectNode state = (ObjectNode) JSON.readTree(RELEASED.resolve("limited/state.json").toFile());
    JsonNode where = JSON.valueToTree(SourceSpan.UNKNOWN);
    state
        .putObject("open")
        .putObject("d0")
        .put("kind", "BOUND")
        .put("text", "initial state of n")
        .set("where", where);
    state
        .putArray("preconditions")
        .addObject()
        .put("subject", "p")
        .put("message", "p is NULL")
        .set("where", where);
    Files.writeString(folder.resolve(FunctionState.FILE_NAME), state.toString());
    FunctionState read = FunctionState.read(folder).orElseThrow();
    assertThat(read.open().get("d0").verdict(true).reason().remedy())
        .isEqualTo(Remedy.of(Remedy.Kind.CALLS));
    assertThat(read.preconditions().getFirst().kind()).isEqualTo(PreconditionKind.NOT_NULL);
  }

  @ParameterizedTest
  @CsvSource({"unsupported: assembly, true", "budget: time ran out, false"})
  void anOlderModuleKnowsItsUnsupportedGaps(String detail, boolean unsupported) throws IOException {
    JsonNode state = JSON.readTree(RELEASED.resolve(ModuleReport.FILE_NAME).toFile());
    ((ObjectNode) state.at("/report/gaps/0")).put("kind", "OPEN").put("detail", detail);
    Files.writeString(folder.resolve(ModuleReport.FILE_NAME), state.toString());
    ModuleReport report = ModuleState.read(folder).orElseThrow().report();
    assertThat(report.gaps().getFirst().unsupported()).isEqualTo(unsupported);
  }
}
