package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.TargetTree;
import org.farkas.model.AssumptionTemplate;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.model.RunFault;
import org.farkas.report.BoardTrace;
import org.farkas.report.coverage.BoardVerdict;
import org.farkas.report.coverage.Explanation;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.coverage.TestList;
import org.jspecify.annotations.NullMarked;

/**
 * One target as several results see it. The modules that share a header can each have it. It is
 * covered if one covers it, and infeasible only if all prove that.
 */
@NullMarked
final class TargetMerge {
  private static final Pattern DECIDING = Pattern.compile("c\\d+\\.(true|false)");

  private final List<Entry> entries = new ArrayList<>();
  private final String condition;
  private final boolean compound;

  private record Entry(StoredUnit unit, JsonNode item) {
    boolean is(String verdict) {
      return item.path("verdict").asText().equals(verdict);
    }

    Stream<TestCase> tests() {
      return unit.tests(item.path("tests"));
    }

    boolean assumed() {
      return item.path("assumptionForms")
          .valueStream()
          .anyMatch(
              form -> form.path("template").asText().equals(AssumptionTemplate.ACCEPTED.name()));
    }

    Stream<String> assumptions() {
      return IntStream.range(0, item.path("assumptions").size()).mapToObj(this::assumption);
    }

    /** The stored text stands in for a form that is unknown, or that says something else. */
    private String assumption(int index) {
      String stored = item.path("assumptions").path(index).asText();
      return RecordJson.read(
              item.path("assumptionForms").path(index), AssumptionTemplate.Form.class)
          .filter(form -> form.gives(stored))
          .map(AssumptionTemplate.Form::shown)
          .orElse(stored);
    }

    String advice() {
      Remedy remedy =
          RecordJson.read(item.path("remedy"), Remedy.class).orElse(Remedy.of(Remedy.Kind.GENERAL));
      if (remedy.kind() == Remedy.Kind.GENERATE) {
        return "farkas generate --existing, to find a test or a proof";
      }
      return OpenReason.Kind.labelled(item.path("reasonKind").asText())
          .map(kind -> unit.language().advice(kind, remedy))
          .orElse(ResultLanguage.JUSTIFY);
    }

    boolean inSuite() {
      return is("covered") && !item.path("notInSuite").asBoolean();
    }
  }

  /**
   * Starts a target.
   *
   * @param condition the letter of its condition; or empty
   * @param compound whether its decision has several conditions
   */
  TargetMerge(String condition, boolean compound) {
    this.condition = condition;
    this.compound = compound;
  }

  void add(StoredUnit unit, JsonNode item) {
    entries.add(new Entry(unit, item));
  }

  /**
   * The merged target.
   *
   * @param justified by key, the user's reasons
   */
  TargetResult result(Map<String, String> justified, Proofs proofs) {
    JsonNode first = entries.getFirst().item();
    String key = first.path("key").asText();
    TestList tests = TestList.of(entries.stream().flatMap(Entry::tests));
    Status status = status();
    String justification =
        status == Status.OPEN || status == Status.NOT_IN_SUITE
            ? justified.getOrDefault(key, "")
            : "";
    Explanation explanation =
        switch (status) {
          case INFEASIBLE -> infeasible(proofs);
          case NOT_IN_SUITE -> notInSuite(tests, justification);
          case OPEN -> open(justification);
          case COVERED, JUSTIFIED, NOT_REQUIRED -> Explanation.NONE;
        };
    String kind = first.path("kind").asText();
    return new TargetResult(
        key,
        kind,
        first.path("line").asInt(),
        first.path("column").asInt(),
        first.path("text").asText(),
        first.path("outcome").asText(),
        condition,
        compound && DECIDING.matcher(first.path("id").asText()).matches(),
        entries.stream()
            .flatMap(each -> each.unit().criteriaOf(each.item()).stream())
            .collect(Collectors.toSet()),
        justification.isEmpty() ? status : Status.JUSTIFIED,
        tests,
        explanation,
        entries.stream()
            .flatMap(each -> RecordJson.read(each.item().path("tree"), TargetTree.class).stream())
            .findFirst(),
        entries.stream().anyMatch(each -> each.item().path("byExistingTests").asBoolean()),
        boards());
  }

  private List<BoardVerdict> boards() {
    SequencedMap<String, BoardVerdict> merged = new LinkedHashMap<>();
    entries.stream()
        .flatMap(each -> each.unit().boards(each.item()))
        .forEach(each -> merged.merge(each.board(), each, BoardVerdict::with));
    return List.copyOf(merged.values());
  }

  private Status status() {
    if (entries.stream().anyMatch(each -> each.is("covered"))) {
      return entries.stream().anyMatch(Entry::inSuite) ? Status.COVERED : Status.NOT_IN_SUITE;
    }
    if (contradictingBoard().isPresent()) {
      return Status.OPEN;
    }
    return entries.stream().allMatch(each -> each.is("infeasible"))
        ? Status.INFEASIBLE
        : Status.OPEN;
  }

  private Explanation infeasible(Proofs proofs) {
    List<Entry> proved = entries.stream().filter(each -> each.is("infeasible")).toList();
    return new Explanation(
        "",
        "",
        "",
        proved.stream().flatMap(each -> proofs.of(each.unit(), each.item())).toList(),
        proved.stream().flatMap(Entry::assumptions).distinct().toList(),
        proved.stream().anyMatch(Entry::assumed));
  }

  private Explanation notInSuite(TestList tests, String justification) {
    Optional<TestCase> test = tests.all().stream().filter(each -> !each.inSuite()).findFirst();
    String reason =
        test.map(
                it ->
                    "only tests outside the suite reach it (%s: %s)"
                        .formatted(it.name(), it.note()))
            .orElse("no test of the suite shows it");
    RunFault.Kind fault = test.map(TestCase::fault).orElse(RunFault.Kind.FAULT);
    String advice = entries.getFirst().unit().language().advice(fault);
    return Explanation.of(reason, advice, justification);
  }

  private Optional<BoardVerdict> contradictingBoard() {
    return boards().stream()
        .filter(each -> each.status() == BoardTrace.Status.CONTRADICTED)
        .findFirst();
  }

  private Explanation open(String justification) {
    Optional<BoardVerdict> board = contradictingBoard();
    if (board.isPresent()) {
      String reason =
          "the board %s reaches it, so its proof does not count".formatted(board.get().board());
      return Explanation.of(reason, "", justification);
    }
    Entry open = entries.stream().filter(each -> !each.is("infeasible")).findFirst().orElseThrow();
    return Explanation.of(
        open.item().path("reason").asText("no reason was recorded"), open.advice(), justification);
  }
}
