package org.farkas.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.delivery.ModuleState;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.farkas.model.OpenReason;
import org.farkas.model.PreconditionKind;
import org.farkas.model.Remedy;
import org.farkas.report.ModuleReport;
import org.farkas.report.ReportSketch;
import org.farkas.report.json.JsonSchema;
import org.farkas.report.json.ResultJson;
import org.farkas.report.json.ResultReader;
import org.farkas.report.json.StoredResult;
import org.farkas.trace.SourceSketch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OldResultsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path RELEASED =
      Path.of("../../cli/src/test/resources/compatibility/4939df9d/out/c/modules/valve");

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(AssumptionTemplate.class)
  void anOlderAssumptionIsShownLikeANewOne(AssumptionTemplate template) {
    Assumption fresh = template.of("a::b, c", "4", "d");
    ObjectNode result = JSON.createObjectNode();
    result.putArray("items").addObject().putArray("assumptions").add(fresh.toString());

    ResultKinds.addToResult(result);

    Optional<AssumptionTemplate.Form> form =
        RecordJson.read(result.at("/items/0/assumptionForms/0"), AssumptionTemplate.Form.class);
    assertThat(form.orElseThrow().template()).isEqualTo(template);
    assertThat(fresh.in(form).shown()).isEqualTo(fresh.shown());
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
    ObjectNode old = fresh.deepCopy();
    for (String member : List.of("remedy", "assumptionForms", "cause")) {
      assertThat(old.findParents(member))
          .isNotEmpty()
          .allSatisfy(each -> ((ObjectNode) each).remove(member));
    }
    old.get("requiredPreconditions").forEach(each -> ((ObjectNode) each).remove("kind"));
    OldResults.result(old);
    assertThat(old).isEqualTo(fresh);
  }

  @Test
  void aPreconditionOfAModuleGetsItsFunction() throws IOException {
    JsonNode result =
        JSON.readTree(
            """
            {"unit": {"function": ""}, "items": [], "targets": {},
             "requiredPreconditions": [{"parameter": "f: s->p", "message": "s->p is NULL"}]}
            """);

    OldResults.result((ObjectNode) result);

    assertThat(result.at("/requiredPreconditions/0/function").asText()).isEqualTo("f");
    assertThat(result.at("/requiredPreconditions/0/parameter").asText()).isEqualTo("s->p");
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
        JSON.readTree(
            """
            {"decisions": [{"missing": [{"reason": "%1$s"}]}], "tests": [{"fault": "%1$s"}]}
            """
                .formatted(text));
    ResultKinds.addToResult(result);
    String path =
        member.equals("tests") ? "/tests/0/faultKind" : "/decisions/0/missing/0/cause/kind";
    assertThat(result.at(path).asText()).isEqualTo(kind);
  }

  @Test
  void aResultWithoutFormatGetsWhatFollowsFromIt() throws IOException {
    String written =
        ResultJson.write(
            ReportSketch.mcdc(new SourceSketch().decision("a && b"))
                .run(5, "b0 c0+ c1+ e0+")
                .open("c0.false", new OpenReason.SolverUnknown("too hard"), SourceSpan.UNKNOWN)
                .build());
    Path file = Files.writeString(folder.resolve(ResultJson.FILE_NAME), written);
    StoredResult fresh = ResultReader.read(folder).orElseThrow();
    assertThat(new OldResults().isNeeded(folder)).isFalse();
    ObjectNode old = (ObjectNode) JSON.readTree(written);
    old.remove(List.of("format", "language", "sourceHash"));
    old.get("items")
        .forEach(item -> ((ObjectNode) item).remove(List.of("key", "function", "reasonKind")));

    OldResults.result(old);

    Files.writeString(file, old.toString());
    StoredResult result = ResultReader.read(folder).orElseThrow();
    assertThat(result.language()).isEqualTo("c");
    assertThat(result.sourceHash()).isEmpty();
    assertThat(result.items()).allSatisfy(item -> assertThat(item.key()).isEmpty());
    assertThat(result.items())
        .usingRecursiveComparison()
        .ignoringFields("key", "function")
        .isEqualTo(fresh.items());
  }

  @ParameterizedTest
  @ValueSource(strings = {"result", "module", "project", "scope", "subject"})
  void aFileOfTheUserWithSuchANameIsNoResult(String name) throws IOException {
    Files.writeString(folder.resolve(name + ".json"), "{\"items\": [], \"report\": {}}");

    assertThat(new OldResults().isNeeded(folder)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"unsupported: assembly, true", "budget: time ran out, false"})
  void anOlderModuleKnowsItsUnsupportedGaps(String detail, boolean unsupported) throws IOException {
    ObjectNode state =
        (ObjectNode) JSON.readTree(RELEASED.resolve(ModuleReport.FILE_NAME).toFile());
    ((ObjectNode) state.at("/report/gaps/0")).put("kind", "OPEN").put("detail", detail);
    OldResults.module(state);
    Files.writeString(folder.resolve(ModuleReport.FILE_NAME), state.toString());
    ModuleReport report = ModuleState.read(folder).orElseThrow().report();
    assertThat(report.gaps().getFirst().unsupported()).isEqualTo(unsupported);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bound: capacity of *p: at most 8 elements | LENGTH | p | ''",
        "bound: string capacity of *name: at most 8 | STRING | name | ''",
        "bound: may need a larger buffer: try --length p=N or a larger --budget | LENGTH | p | ''",
        "bound: x: try `string: {\"s->t\": N}` for function g in farkas.yaml | STRING | s->t | g",
        "bound: may need aliased inputs | ALIAS | '' | ''",
        "bound: initial state of n: one call | CALLS | '' | ''",
        "bound: capacity of *argument 1 of fill->at: at most 8 | LARGER_INPUT | '' | ''"
      })
  void theReasonOfAnOpenTargetGivesItsRemedy(
      String reason, Remedy.Kind kind, String input, String function) {
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    result.putObject("unit").put("function", "f");
    ObjectNode item = result.putArray("items").addObject().put("reason", reason);

    ResultKinds.addToResult(result);

    assertThat(RecordJson.read(item.path("remedy"), Remedy.class))
        .contains(new Remedy(kind, input, function));
  }
}
