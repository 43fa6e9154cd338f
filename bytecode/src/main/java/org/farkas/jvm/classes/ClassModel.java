package org.farkas.jvm.classes;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Label;
import org.farkas.criteria.Target;
import org.farkas.jvm.decisions.SourceBody;
import org.farkas.model.Condition;
import org.farkas.model.ControlFlow;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.DecisionTree;
import org.farkas.model.EdgeLabel;
import org.farkas.model.Evaluation;
import org.farkas.model.Mutant;
import org.farkas.model.SourceFunction;
import org.farkas.model.SwitchInfo;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceWord;
import org.jspecify.annotations.NullMarked;

/**
 * A class as the ledger sees it. Without the decisions of the source, each conditional jump is a
 * decision of one condition. The class itself is a function too, which stands for the unit.
 */
@NullMarked
public final class ClassModel implements DecisionModel {
  private final Path file;
  private final ClassUnit unit;
  private final List<Mutant> mutants;
  private final SequencedMap<String, Member> functions = new LinkedHashMap<>();
  private final List<Decision> decisions = new ArrayList<>();
  private final List<Condition> conditions = new ArrayList<>();
  private final List<SwitchInfo> switches = new ArrayList<>();

  /** By the number of a goal, the trace words and the label that stand for it. */
  private final Map<Integer, int[]> words = new HashMap<>();

  private final Map<Label, Integer> goals = new HashMap<>();

  /** By the number of an edge, its branch. */
  private final Map<Integer, MethodFlow.Branch> branches = new HashMap<>();

  private record Member(
      String name, SourceSpan where, boolean fileLocal, boolean defined, boolean fromSystemHeader)
      implements SourceFunction {}

  /** The model of a unit, without mutants. */
  public ClassModel(ClassUnit unit, Path file) {
    this(unit, file, List.of());
  }

  /**
   * The model of a unit.
   *
   * @param file its source file, as results should name it
   */
  public ClassModel(ClassUnit unit, Path file, List<Mutant> mutants) {
    this.mutants = mutants;
    this.file = file;
    this.unit = unit;
    functions.put(unit.name(), new Member(unit.name(), at(0), false, true, false));
    unit.decisions().ifPresent(this::adopt);
    List<Goal> all = unit.goals();
    for (int i = 0; i < all.size(); i++) {
      Goal goal = all.get(i);
      String function = goal.method().title();
      int firstLine = goal.method().lines().isEmpty() ? 0 : goal.method().lines().first();
      functions.putIfAbsent(function, new Member(function, at(firstLine), true, true, false));
      boolean first = i == 0 || all.get(i - 1).site() != goal.site();
      switch (goal.kind()) {
        case JUMP -> {
          if (unit.hasSourceDecisions()) {
            continue;
          }
          if (first) {
            addDecision(goal, Decision.Kind.IF);
          }
          words.put(i, new int[] {TraceWord.condition(decisions.size() - 1, first)});
          goals.put(new Label.DecisionOutcome(decisions.size() - 1, first), i);
          addBranch(goal, new EdgeLabel.Outcome(decisions.size() - 1, first), goal.text());
        }
        case THROW, ESCAPE -> {
          addDecision(goal, Decision.Kind.EXCEPTION);
          words.put(i, new int[] {TraceWord.condition(conditions.size() - 1, true)});
          goals.put(new Label.ConditionOutcome(conditions.size() - 1, true, false), i);
        }
        case CASE -> {
          if (first) {
            addSwitch(all, i);
          }
        }
        case RETURN, FAULT, LABEL, UNMATCHED -> {}
      }
    }
    for (Mutant each : mutants) {
      functions.putIfAbsent(
          each.function(), new Member(each.function(), each.where(), true, true, false));
    }
  }

  private void adopt(DecisionGoals source) {
    for (Decision it : source.decisions) {
      decisions.add(
          new Decision(
              it.id(),
              it.function(),
              it.kind(),
              placed(it.where()),
              it.text(),
              it.tree(),
              it.conditions(),
              false,
              it.probe(),
              it.evaluation()));
    }
    source.conditions.forEach(
        it ->
            conditions.add(
                new Condition(
                    it.id(), it.decision(), placed(it.where()), it.text(), it.constant())));
    goals.putAll(source.labels);
    source.rows.forEach((goal, row) -> words.put(goal, wordsOf(row)));
  }

  private int[] wordsOf(DecisionRow row) {
    List<Integer> own = decisions.get(row.decision()).conditions();
    IntStream values =
        IntStream.range(0, own.size())
            .filter(i -> row.values().get(i).evaluated())
            .map(i -> TraceWord.condition(own.get(i), row.values().get(i) == ConditionValue.TRUE));
    return own.size() == 1
        ? values.toArray()
        : Stream.of(
                IntStream.of(TraceWord.begin(row.decision())),
                values,
                IntStream.of(TraceWord.end(row.decision(), row.outcome())))
            .flatMapToInt(it -> it)
            .toArray();
  }

  private void addBranch(Goal goal, EdgeLabel label, String text) {
    goal.edges().forEach(edge -> branches.put(edge, new MethodFlow.Branch(label, text)));
  }

  private void addDecision(Goal goal, Decision.Kind kind) {
    int id = decisions.size();
    int condition = conditions.size();
    conditions.add(new Condition(condition, id, at(goal.line()), goal.text(), Optional.empty()));
    decisions.add(
        new Decision(
            id,
            goal.method().title(),
            kind,
            at(goal.line()),
            goal.text(),
            new DecisionTree.Leaf(condition),
            List.of(condition),
            false,
            Optional.empty(),
            Evaluation.RUN_TIME));
  }

  /** The labels are numbered by their positions, whatever their keys. */
  private void addSwitch(List<Goal> all, int first) {
    Goal head = all.get(first);
    List<SwitchInfo.CaseLabel> cases = new ArrayList<>();
    Optional<SwitchLabels.Match> match =
        unit.decisions().flatMap(it -> head.instruction().flatMap(it.switches::match));
    for (int i = first; i < all.size() && all.get(i).site() == head.site(); i++) {
      int position = i - first;
      cases.add(label(all.get(i), match, position));
      words.put(i, new int[] {TraceWord.switchOn(switches.size()), position, 0});
      goals.put(new Label.SwitchCase(switches.size(), position), i);
      addBranch(
          all.get(i),
          new EdgeLabel.Case(switches.size(), position),
          "switch (" + head.text() + ")");
    }
    switches.add(
        new SwitchInfo(
            switches.size(),
            head.method().title(),
            match.map(it -> placed(it.source().where())).orElse(at(head.line())),
            match.map(it -> it.source().text()).orElse(head.text()),
            Integer.SIZE,
            true,
            cases,
            Evaluation.RUN_TIME));
  }

  private SwitchInfo.CaseLabel label(Goal goal, Optional<SwitchLabels.Match> match, int position) {
    Optional<SourceBody.Case> written = match.flatMap(it -> it.labelOf(goal));
    return new SwitchInfo.CaseLabel(
        written.map(it -> placed(it.where())).orElse(at(goal.line())),
        written
            .map(SourceBody.Case::text)
            .orElse("switch (%s) %s".formatted(goal.text(), goal.outcome())),
        false,
        match.isPresent() && written.isEmpty(),
        position,
        position);
  }

  private SourceSpan placed(SourceSpan it) {
    return new SourceSpan(file.toString(), it.line(), it.column());
  }

  public SourceSpan at(int line) {
    return new SourceSpan(file.toString(), line, 0);
  }

  /** The trace of a run that covers these goals. */
  public Trace trace(BitSet covered) {
    return Trace.of(
        covered.stream()
            .flatMap(goal -> IntStream.of(words.getOrDefault(goal, new int[0])))
            .toArray(),
        false);
  }

  public BitSet goalsOf(List<Target> targets) {
    BitSet all = new BitSet();
    targets.forEach(it -> all.set(goalOf(it)));
    return all;
  }

  /** The number of the goal that stands for a target. */
  public int goalOf(Target target) {
    return Objects.requireNonNull(goals.get(target.label()));
  }

  @Override
  public Path file() {
    return file;
  }

  @Override
  public List<? extends SourceFunction> functions() {
    return List.copyOf(functions.values());
  }

  @Override
  public Optional<? extends SourceFunction> function(String name) {
    return Optional.ofNullable(functions.get(name));
  }

  @Override
  public List<Decision> decisions() {
    return decisions;
  }

  @Override
  public List<Condition> conditions() {
    return conditions;
  }

  @Override
  public List<Mutant> mutants() {
    return mutants;
  }

  @Override
  public List<SwitchInfo> switches() {
    return switches;
  }

  @Override
  public Optional<ControlFlow> controlFlow(String function) {
    return unit.flow(function)
        .filter(_ -> !unit.hasSourceDecisions())
        .map(flow -> flow.graph(branches));
  }

  /** The names of the unit and of its methods. */
  public Set<String> functionNames() {
    return functions().stream().map(SourceFunction::name).collect(Collectors.toSet());
  }
}
