package org.farkas.criteria.names;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Masking;
import org.farkas.criteria.Target;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Observations;
import org.farkas.trace.Observations.SwitchSelection;
import org.jspecify.annotations.NullMarked;

/** What the trace of one test shows, as conditions in the words of the source. */
@NullMarked
final class RunFacts {
  private static final int MAX_LENGTH = 44;
  private static final int MAX_ROWS = 200;
  private static final Set<Decision.Kind> LOOPS =
      Set.of(Decision.Kind.WHILE, Decision.Kind.DO, Decision.Kind.FOR);

  private final DecisionModel source;
  private final String function;
  private final TestedCall call;
  private final MacroAsides asides;
  private final List<Branch> branches = new ArrayList<>();
  private final List<Fact> details = new ArrayList<>();

  /** How much a branch says about a run, most first. */
  private enum Weight {
    TAKEN,
    NOT_TAKEN,
    /** A call succeeds or a pointer is set, as in most runs. */
    USUAL,
    /** The run also evaluates the decision in another way. */
    AT_TIMES_NOT_TAKEN,
    /** A loop runs, or ends after it has run. */
    LOOP
  }

  private record Branch(
      String function, SourceSpan where, Weight weight, Fact fact, boolean relayed) {}

  RunFacts(Ledger ledger, int test, TestedCall call, MacroAsides asides) {
    this.asides = asides;
    this.source = ledger.source();
    this.function = call.function();
    this.call = call;
    Observations seen = ledger.observations(test);
    Map<Integer, Long> rows =
        seen.rows().stream()
            .collect(Collectors.groupingBy(DecisionRow::decision, Collectors.counting()));
    for (DecisionRow row : latest(seen.rows())) {
      add(row, rows.getOrDefault(row.decision(), 0L) == 1);
    }
    int next = 0;
    for (SwitchSelection selection : seen.selections()) {
      next = insert(branch(selection, seen), next) + 1;
    }
    ledger.coveredBy(test).forEach(this::addProbe);
  }

  /** Of a long run, only the unit's own rows and the last other ones can make a name. */
  private List<DecisionRow> latest(SequencedSet<DecisionRow> rows) {
    List<DecisionRow> kept = new ArrayList<>();
    int left = rows.size();
    for (DecisionRow row : rows) {
      if (left-- <= MAX_ROWS
          || source.decisions().get(row.decision()).function().equals(function)) {
        kept.add(row);
      }
    }
    return kept;
  }

  /**
   * Why the unit ends as it does: its last branch. If that is not taken, as on the path through a
   * list of guards, the last taken branch precedes it. A unit that only passes on the result of a
   * callee has the cause of that.
   */
  List<String> cause() {
    List<Branch> own = branches.stream().filter(it -> it.function().equals(function)).toList();
    boolean passesOn =
        own.isEmpty()
            ? call.setUp().isEmpty()
            : own.getLast().relayed() && own.getLast().weight() != Weight.USUAL;
    Optional<List<String>> ofCallee =
        last(
            branches.stream()
                .filter(it -> passesOn && !it.relayed() && !it.function().equals(function))
                .toList(),
            Set.of(Weight.TAKEN));
    if (ofCallee.isPresent()) {
      return ofCallee.get();
    }
    List<String> last =
        last(own, Set.of(Weight.TAKEN, Weight.NOT_TAKEN))
            .or(() -> last(own, Set.of(Weight.AT_TIMES_NOT_TAKEN)))
            .or(() -> last(own, Set.of(Weight.USUAL)))
            .or(
                () ->
                    own.stream()
                        .filter(it -> !isFixedLoop(it))
                        .findFirst()
                        .map(first -> first.fact().conditions()))
            .orElse(List.of());
    List<String> taken = last(own, Set.of(Weight.TAKEN)).orElse(List.of());
    List<String> both = Wording.joined(taken, last);
    return Wording.length(both) <= MAX_LENGTH ? both : last;
  }

  /** A loop such as {@code i < 16} runs alike in all tests. */
  private static boolean isFixedLoop(Branch branch) {
    return branch.weight() == Weight.LOOP
        && branch.fact().conditions().getLast().matches("[ijk] [<>]=? [0-9A-Z_]+");
  }

  private static Optional<List<String>> last(List<Branch> some, Set<Weight> weights) {
    return some.reversed().stream()
        .filter(branch -> weights.contains(branch.weight()))
        .map(branch -> branch.fact().conditions())
        .findFirst();
  }

  /** All facts, the most telling first. */
  List<Fact> all() {
    Stream<Fact> ofBranches =
        branches.reversed().stream()
            .sorted(
                Comparator.comparing(Branch::relayed)
                    .thenComparing(branch -> !branch.function().equals(function))
                    .thenComparing(Branch::weight))
            .map(Branch::fact);
    return Stream.concat(ofBranches, details.stream()).distinct().toList();
  }

  private void add(DecisionRow row, boolean always) {
    Decision decision = source.decisions().get(row.decision());
    if (decision.constant() || !(decision.counts() || decision.kind() == Decision.Kind.VALUE)) {
      return;
    }
    List<String> deciding = conditions(row, Masking.of(decision).unmasked(row).stream());
    conditions(row, IntStream.range(0, row.values().size()))
        .forEach(each -> details.add(new Fact(List.of(each), always)));
    if (deciding.isEmpty() || asides.contains(decision)) {
      return;
    }
    boolean looping = LOOPS.contains(decision.kind()) && (row.outcome() || !always);
    Weight notTaken = always ? Weight.NOT_TAKEN : Weight.AT_TIMES_NOT_TAKEN;
    boolean usual =
        deciding.stream()
            .allMatch(
                it -> it.endsWith(TestedCall.SUCCEEDS) || it.matches("\\w+ != (NULL|nullptr)"));
    boolean taken = row.outcome() || deciding.getLast().endsWith(TestedCall.FAILS);
    branches.add(
        new Branch(
            decision.function(),
            decision.where(),
            looping ? Weight.LOOP : usual ? Weight.USUAL : taken ? Weight.TAKEN : notTaken,
            new Fact(
                Wording.length(deciding) <= MAX_LENGTH ? deciding : List.of(deciding.getLast()),
                always),
            decision.conditions().stream()
                .map(source.conditions()::get)
                .map(call.wording())
                .allMatch(TestedCall.Words::relayed)));
  }

  /** The conditions at some positions that a row evaluates, each as it holds. */
  private List<String> conditions(DecisionRow row, IntStream positions) {
    List<Integer> ids = source.decisions().get(row.decision()).conditions();
    List<String> texts = new ArrayList<>();
    for (int position : positions.toArray()) {
      Condition condition = source.conditions().get(ids.get(position));
      ConditionValue value = row.values().get(position);
      if (value.evaluated() && condition.constant().isEmpty() && !condition.message()) {
        String text = call.wording().apply(condition).text();
        texts.add(value == ConditionValue.TRUE ? text : Wording.negation(text));
      }
    }
    return texts;
  }

  private Branch branch(SwitchSelection selection, Observations seen) {
    SwitchInfo choice = source.switches().get(selection.switchId());
    SwitchInfo.CaseLabel label = choice.cases().get(selection.caseIndex());
    String value = label.text().replaceFirst("^case ", "");
    String text =
        label.isDefault()
            ? " matches no case"
            : label.low() == label.high() ? " == " + value : " in " + value;
    boolean always =
        seen.selections().stream().filter(each -> each.switchId() == choice.id()).count() == 1;
    return new Branch(
        choice.function(),
        label.where(),
        Weight.TAKEN,
        new Fact(List.of(choice.text() + text), always),
        false);
  }

  /** Observations do not order switches among decisions, so their lines do. Returns the index. */
  private int insert(Branch label, int earliest) {
    int index = earliest;
    while (index < branches.size()
        && !(branches.get(index).function().equals(label.function())
            && branches.get(index).where().line() >= label.where().line())) {
      index++;
    }
    branches.add(index, label);
    return index;
  }

  private void addProbe(Target target) {
    switch (target.kind()) {
      case DEF_USE -> details.add(new Fact(List.of(target.text() + " is used"), true));
      case BOUNDARY, EXCEPTION, POSTCONDITION ->
          details.add(new Fact(List.of(target.text() + " is " + target.outcome()), true));
      default -> {}
    }
  }
}
