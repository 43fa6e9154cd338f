package org.farkas.strategy.evolve;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.criteria.Label;
import org.farkas.criteria.Masking;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Value;
import org.farkas.model.Decision;
import org.farkas.model.SwitchInfo;
import org.farkas.search.UnitTask;
import org.farkas.testcase.DistanceRunner;
import org.farkas.testcase.DistanceRunner.OfCondition;
import org.farkas.testcase.DistanceRunner.OfSwitch;
import org.farkas.testcase.DistanceRunner.Outcome;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the outcomes that lead to a label: those of the decisions that dominate it, in its function
 * and at a call of that function. Where several rows or calls would do, it draws one.
 */
@NullMarked
final class BranchChains {
  private static final int MAX_ROWS = 512;
  private static final int MAX_CALL_DEPTH = 8;

  private final UnitTask task;
  private final RandomGenerator random;
  private final Map<MarkCall, List<Place>> marks = new HashMap<>();
  private final Map<String, List<Place>> calls = new HashMap<>();
  private final Map<String, ControllingMarks> controls = new HashMap<>();

  private record Place(Function function, int block) {}

  BranchChains(UnitTask task, RandomGenerator random) {
    this.task = task;
    this.random = random;
    for (Function function : task.module().functions().values()) {
      if (task.functions().contains(function.name())) {
        function.blocks().forEach(block -> add(new Place(function, block.index()), block));
      }
    }
  }

  private void add(Place place, Block block) {
    for (Instruction instruction : block.instructions()) {
      MarkCall.of(instruction)
          .ifPresent(mark -> marks.computeIfAbsent(mark, _ -> new ArrayList<>()).add(place));
      if (instruction instanceof Instruction.Call call
          && call.callee() instanceof Value.FunctionAddress callee) {
        calls.computeIfAbsent(callee.name(), _ -> new ArrayList<>()).add(place);
      }
    }
  }

  /** The outcomes, outermost first; empty if the unit has no mark for the label. */
  List<Outcome> to(Label label) {
    List<Outcome> own = outcomes(label);
    MarkCall first =
        own.isEmpty()
            ? null
            : switch (own.getFirst()) {
              case OfCondition each ->
                  new MarkCall(
                      MarkCall.Kind.CONDITION, 2 * each.condition() + (each.value() ? 1 : 0));
              case OfSwitch each -> new MarkCall(MarkCall.Kind.SWITCH, each.switchId());
            };
    Optional<Place> place = any(marks.getOrDefault(first, List.of()));
    if (place.isEmpty()) {
      return List.of();
    }
    // A row repeats some of the conditions before it, in the order of their evaluation.
    List<Outcome> all = Stream.concat(before(place.get(), 0).stream(), own.stream()).toList();
    List<Outcome> chain = all.reversed().stream().distinct().toList().reversed();
    return chain.subList(Math.max(0, chain.size() - DistanceRunner.MAX_BRANCHES), chain.size());
  }

  private List<Outcome> before(Place place, int depth) {
    String function = place.function().name();
    List<Outcome> chain = new ArrayList<>();
    if (!function.equals(task.function().name()) && depth < MAX_CALL_DEPTH) {
      any(calls.getOrDefault(function, List.of()))
          .ifPresent(call -> chain.addAll(before(call, depth + 1)));
    }
    controls
        .computeIfAbsent(function, _ -> new ControllingMarks(place.function(), task.source()))
        .of(place.block())
        .forEach(
            label ->
                chain.addAll(
                    label instanceof Label.ConditionOutcome each
                        ? List.of(new OfCondition(each.condition(), each.outcome()))
                        : outcomes(label)));
    return chain;
  }

  private List<Outcome> outcomes(Label label) {
    return switch (label) {
      case Label.Row each -> outcomes(each.row());
      case Label.DecisionOutcome each ->
          row(
                  task.source().decisions().get(each.decision()),
                  row -> row.outcome() == each.outcome())
              .orElse(List.of());
      case Label.ConditionOutcome each -> {
        Decision decision =
            task.source()
                .decisions()
                .get(task.source().conditions().get(each.condition()).decision());
        int position = decision.conditions().indexOf(each.condition());
        ConditionValue value = each.outcome() ? ConditionValue.TRUE : ConditionValue.FALSE;
        Masking masking = Masking.of(decision);
        yield row(
                decision,
                row ->
                    row.values().get(position) == value
                        && (!each.unmasked() || masking.unmasked(row).get(position)))
            .orElse(List.of(new OfCondition(each.condition(), each.outcome())));
      }
      case Label.SwitchCase each -> {
        SwitchInfo info = task.source().switches().get(each.switchId());
        SwitchInfo.CaseLabel chosen = info.cases().get(each.caseIndex());
        yield chosen.isDefault()
            ? info.valueOfNoLabel().stream()
                .<Outcome>map(value -> new OfSwitch(info.id(), value, value))
                .toList()
            : List.of(new OfSwitch(info.id(), chosen.low(), chosen.high()));
      }
    };
  }

  /** Rows that a test has shown are feasible, so they are preferred. */
  private Optional<List<Outcome>> row(Decision decision, Predicate<DecisionRow> fits) {
    List<DecisionRow> rows =
        EvaluationTree.of(decision).rows(MAX_ROWS).orElse(List.of()).stream().filter(fits).toList();
    Set<DecisionRow> seen =
        rows.size() > 1 && random.nextInt(4) > 0 ? task.ledger().rows().keySet() : Set.of();
    return any(rows.stream().filter(seen::contains).toList())
        .or(() -> any(rows))
        .map(this::outcomes);
  }

  private List<Outcome> outcomes(DecisionRow row) {
    List<Integer> conditions = task.source().decisions().get(row.decision()).conditions();
    return IntStream.range(0, conditions.size())
        .filter(i -> row.values().get(i).evaluated())
        .<Outcome>mapToObj(
            i -> new OfCondition(conditions.get(i), row.values().get(i) == ConditionValue.TRUE))
        .toList();
  }

  private <T> Optional<T> any(List<T> choices) {
    return choices.isEmpty()
        ? Optional.empty()
        : Optional.of(choices.get(random.nextInt(choices.size())));
  }
}
