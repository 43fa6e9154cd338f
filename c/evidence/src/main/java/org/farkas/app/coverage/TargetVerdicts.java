package org.farkas.app.coverage;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.report.BoardItems;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.PairTarget;
import org.farkas.criteria.PairVerdicts;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.frontend.clang.suite.MarkedSuite;
import org.farkas.model.DecisionModel;
import org.farkas.model.SourceFunction;
import org.farkas.report.BoardTrace;
import org.farkas.report.TargetKeys;
import org.farkas.report.TestOutcome;
import org.farkas.report.coverage.BoardResult;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/** Decides from the traces of a suite what the board shows of each item of its result. */
@NullMarked
final class TargetVerdicts {
  static final String NO_CRITERION = "a trace cannot show this criterion";
  static final String NO_MARKS =
      "the board's compiler sees other code in this line, so it has no marks";

  private final JsonNode result;
  private final Reference reference;
  private final MarkedSuite marked;

  /** The tests that confirm targets, all tests on the board, and all tests on the host. */
  private final Ledger passing;

  private final Ledger board;
  private final Ledger host;

  /** By their numbers, the tests that confirm nothing. */
  private final Map<Integer, Obstacle> obstacles = new HashMap<>();

  /** By {@link #name}, the targets that a trace can show. */
  private final Map<String, Goal> goals = new HashMap<>();

  /** By {@link #name}, the items that the suite covers on the host. */
  private final Set<String> required = new HashSet<>();

  private record Obstacle(BoardTrace.Status status, String reason) {}

  private record Goal(int line, String text, boolean marked, Function<Ledger, Verdict> verdict) {
    List<Integer> tests(Ledger ledger) {
      return verdict.apply(ledger) instanceof Verdict.Covered covered
          ? List.copyOf(covered.tests())
          : List.of();
    }
  }

  /** The parts of a result's criterion that are about control flow. */
  static Criterion criterion(JsonNode result) {
    List<String> names = List.of(result.path("criterion").asText().split(","));
    return Criterion.union(
        Criteria.ALL.stream().filter(each -> names.contains(each.name())).toList());
  }

  /** All items of a result as not measured. */
  static List<BoardTrace.Target> notMeasured(JsonNode result, String reason) {
    return result
        .path("items")
        .valueStream()
        .map(item -> target(item, BoardTrace.Status.NOT_MEASURED, reason, List.of()))
        .toList();
  }

  TargetVerdicts(JsonNode result, Reference reference, MarkedSuite marked) {
    this.result = result;
    this.reference = reference;
    this.marked = marked;
    DecisionModel model = reference.model();
    Set<String> functions =
        model.functions().stream().map(SourceFunction::name).collect(Collectors.toSet());
    this.passing = Ledger.of(model, criterion(result), functions);
    this.board = passing.fresh();
    this.host = passing.fresh();
    addGoals(model);
    for (JsonNode item : result.path("items")) {
      if (BoardItems.isRequired(item)) {
        required.add(name(item));
      }
    }
  }

  private void addGoals(DecisionModel model) {
    TargetKeys keys = new TargetKeys(model);
    for (Target each : passing.items()) {
      goals.put(
          name(each.function(), keys.of(each)),
          new Goal(
              each.where().line(),
              each.text(),
              marked.shows(each.label(), model),
              ledger -> ledger.verdict(each)));
    }
    for (PairTarget each : passing.pairs()) {
      goals.put(
          name(each.function(), keys.of(each)),
          new Goal(
              each.where().line(),
              each.text(),
              marked.decisions().contains(each.decision()),
              ledger -> PairVerdicts.verdict(ledger, each)));
    }
  }

  /** A key without its file, whose name depends on where the project lies. */
  private static String name(String function, String key) {
    return function + key.substring(Math.max(0, key.lastIndexOf(':')));
  }

  private static String name(JsonNode item) {
    return name(item.path("function").asText(), item.path("key").asText());
  }

  /**
   * Adds the run of a test on the board. It confirms targets if it passes in both builds and its
   * trace is complete.
   */
  void addBoardRun(TestOutcome plain, TestOutcome instrumented, BoardPath path) {
    int test = plain.number();
    Observations shown = reference.read(path.slots());
    board.credit(test, shown);
    if (!plain.passed()) {
      obstacles.put(
          test,
          new Obstacle(
              BoardTrace.Status.NOT_CONFIRMED,
              "test %s does not pass: %s"
                  .formatted(BoardTrace.testName(test), BoardResult.describe(plain))));
    } else if (!instrumented.passed() || path.end().isEmpty()) {
      String why =
          instrumented.passed() ? "its trace is incomplete" : BoardResult.describe(instrumented);
      obstacles.put(
          test,
          new Obstacle(
              BoardTrace.Status.NOT_MEASURED,
              "its test passes, but not with instrumentation: " + why));
    } else {
      passing.credit(test, shown);
    }
  }

  /** Adds the run of a test on the host, which explains the targets that the board misses. */
  void addHostRun(int test, BitSet slots) {
    host.credit(test, reference.read(slots));
  }

  List<BoardTrace.Target> targets() {
    return result.path("items").valueStream().map(this::target).toList();
  }

  private BoardTrace.Target target(JsonNode item) {
    Goal goal = goals.get(name(item));
    if (goal == null) {
      return target(item, BoardTrace.Status.NOT_MEASURED, NO_CRITERION, List.of());
    }
    if (!goal.marked()
        || goal.line() != item.path("line").asInt()
        || !withoutStrings(goal.text()).equals(withoutStrings(item.path("text").asText()))) {
      return target(item, BoardTrace.Status.NOT_MEASURED, NO_MARKS, List.of());
    }
    if (item.path("verdict").asText().equals("infeasible") && !goal.tests(board).isEmpty()) {
      String reason =
          goal.tests(host).isEmpty()
              ? "the proof does not hold on this board; compare its assumptions and data model"
              : "the host reaches it too; please report this as a fault of Farkas";
      return target(item, BoardTrace.Status.CONTRADICTED, reason, goal.tests(board));
    }
    Optional<Obstacle> obstacle =
        goal.tests(passing).isEmpty() ? Optional.of(obstacle(goal)) : missingPartner(item);
    return obstacle
        .map(each -> target(item, each.status(), each.reason(), List.of()))
        .orElseGet(() -> target(item, BoardTrace.Status.CONFIRMED, "", goal.tests(passing)));
  }

  /** {@code __FILE__} depends on the working folder. */
  private static String withoutStrings(String text) {
    return text.replaceAll("\"[^\"]*\"", "");
  }

  private Obstacle obstacle(Goal goal) {
    List<Integer> onHost = goal.tests(host);
    return Stream.concat(onHost.stream(), goal.tests(board).stream())
        .flatMap(test -> Stream.ofNullable(obstacles.get(test)))
        .findFirst()
        .orElse(
            new Obstacle(
                BoardTrace.Status.NOT_CONFIRMED,
                onHost.isEmpty()
                    ? "no test reaches it"
                    : "test %s reaches it only on the host"
                        .formatted(BoardTrace.testName(onHost.getFirst()))));
  }

  /** Under masking MC/DC, the two targets of a condition are the rows of its pair. */
  private Optional<Obstacle> missingPartner(JsonNode item) {
    Matcher row = Pattern.compile("(.*:d\\d+\\.c\\d+\\.)(true|false)").matcher(name(item));
    if (!row.matches() || !BoardItems.isRequired(item)) {
      return Optional.empty();
    }
    String partner = row.group(1) + !Boolean.parseBoolean(row.group(2));
    return Optional.ofNullable(goals.get(partner))
        .filter(goal -> required.contains(partner) && goal.tests(passing).isEmpty())
        .map(this::obstacle)
        .map(
            each ->
                new Obstacle(
                    each.status(), "the other row of its pair is missing: " + each.reason()));
  }

  private static BoardTrace.Target target(
      JsonNode item, BoardTrace.Status status, String reason, List<Integer> tests) {
    return new BoardTrace.Target(
        item.path("key").asText(),
        item.path("file").asText(),
        item.path("line").asInt(),
        item.path("text").asText(),
        item.path("outcome").asText(),
        BoardItems.isRequired(item),
        status,
        reason,
        tests);
  }
}
