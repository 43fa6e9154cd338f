package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Label;
import org.farkas.criteria.Masking;
import org.farkas.jvm.decisions.BodyMatch;
import org.farkas.jvm.decisions.DecisionPaths;
import org.farkas.jvm.decisions.RowProbes;
import org.farkas.jvm.decisions.SourceBody;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.model.Evaluation;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;

/** The decisions of a unit's source, with a goal for each of their labels. Places have no file. */
@NullMarked
final class DecisionGoals {
  final List<Decision> decisions = new ArrayList<>();
  final List<Condition> conditions = new ArrayList<>();

  /** The numbers of the goals. */
  final Map<Label, Integer> labels = new HashMap<>();

  /** By the number of a goal that shows a row, that row. */
  final Map<Integer, DecisionRow> rows = new HashMap<>();

  final SwitchLabels switches;

  private final List<SourceBody> bodies;
  private final List<Goal> goals;
  private final Set<SourceBody> matched = new HashSet<>();

  /** Adds its goals to those of the unit. */
  DecisionGoals(List<SourceBody> bodies, List<Goal> goals, ClassPath classPath) {
    this.switches = new SwitchLabels(bodies, classPath);
    this.bodies = bodies;
    this.goals = goals;
  }

  /** Adds the decisions of a method whose branches are among the goals. */
  void add(MethodFacts method, RowProbes probes, int firstProbe) {
    List<SourceBody> near = bodies.stream().filter(it -> mayHold(method, it)).toList();
    List<AbstractInsnNode> code =
        Stream.of(method.code().node().instructions.toArray())
            .filter(it -> it.getOpcode() >= 0 && method.counts(it))
            .toList();
    if (code.isEmpty()) {
      return;
    }
    List<BodyMatch.Site> sites =
        code.stream()
            .filter(it -> it instanceof JumpInsnNode && method.code().isBranch(it))
            .map(
                it ->
                    new BodyMatch.Site(
                        (JumpInsnNode) it,
                        MethodCode.line(it),
                        method.copies(it).map(copy -> method.code().edge(copy, 0)).toList()))
            .toList();
    String key = method.name() + method.descriptor();
    near.stream()
        .filter(SourceBody::declared)
        .reduce((_, inner) -> inner)
        .ifPresent(it -> addEntry(method, it.where(), firstProbe + probes.addEntry(key)));
    List<BodyMatch> matches =
        near.stream().flatMap(it -> BodyMatch.of(it, sites).stream()).toList();
    for (BodyMatch match : matches) {
      if (matches.stream()
          .allMatch(it -> it.equals(match) || Collections.disjoint(it.sites(), match.sites()))) {
        matched.add(match.body());
        for (SourceBody.Choice choice : choices(match.body())) {
          Decision decision = declare(method, choice);
          DecisionPaths.of(decision, choice, match)
              .ifPresentOrElse(
                  it ->
                      addLabels(
                          Goal.Kind.LABEL,
                          method,
                          decision,
                          it.rows(),
                          firstProbe + probes.add(key, it)),
                  () -> addLabels(Goal.Kind.UNMATCHED, method, decision, List.of(), 0));
        }
      }
    }
  }

  /** Adds the decisions that no method has taken. They and incomplete defaults get no proofs. */
  void finish(List<MethodFacts> methods) {
    goals.replaceAll(it -> switches.isIncompleteDefault(it) ? it.unprovable() : it);
    for (SourceBody body : bodies) {
      if (!matched.contains(body) && !methods.isEmpty()) {
        MethodFacts method =
            methods.stream().filter(it -> mayHold(it, body)).findFirst().orElse(methods.getFirst());
        choices(body)
            .forEach(
                it -> addLabels(Goal.Kind.UNMATCHED, method, declare(method, it), List.of(), 0));
      }
    }
  }

  private static boolean mayHold(MethodFacts method, SourceBody body) {
    return body.isNamed(method.name())
        && (method.name().startsWith("<")
            ? method.lines().stream().anyMatch(body::holds)
            : !method.lines().isEmpty()
                && body.holds(method.lines().first())
                && body.holds(method.lines().last()));
  }

  private static List<SourceBody.Choice> choices(SourceBody body) {
    return body.decisions().stream().filter(it -> !it.isConstant()).toList();
  }

  private Decision declare(MethodFacts method, SourceBody.Choice choice) {
    int first = conditions.size();
    choice
        .leaves()
        .forEach(
            it ->
                conditions.add(
                    new Condition(
                        conditions.size(),
                        decisions.size(),
                        it.where(),
                        it.text(),
                        it.constant())));
    decisions.add(
        new Decision(
            decisions.size(),
            method.title(),
            choice.kind(),
            choice.where(),
            choice.text(),
            shifted(choice.tree(), first),
            IntStream.range(first, conditions.size()).boxed().toList(),
            false,
            Optional.empty(),
            Evaluation.RUN_TIME));
    return decisions.getLast();
  }

  private static DecisionTree shifted(DecisionTree tree, int first) {
    return switch (tree) {
      case DecisionTree.Leaf it -> new DecisionTree.Leaf(first + it.condition());
      case DecisionTree.Not it -> new DecisionTree.Not(shifted(it.operand(), first));
      case DecisionTree.And it ->
          new DecisionTree.And(shifted(it.left(), first), shifted(it.right(), first));
      case DecisionTree.Or it ->
          new DecisionTree.Or(shifted(it.left(), first), shifted(it.right(), first));
    };
  }

  private void addEntry(MethodFacts method, SourceSpan where, int probe) {
    SourceBody.Leaf leaf =
        new SourceBody.Leaf(
            where, method.title(), Optional.empty(), new SourceBody.Exits(List.of(), List.of()));
    Decision entry =
        declare(
            method,
            new SourceBody.Choice(
                Decision.Kind.ENTRY, where, leaf.text(), new DecisionTree.Leaf(0), List.of(leaf)));
    DecisionRow row = new DecisionRow(entry.id(), List.of(ConditionValue.TRUE), true);
    int goal =
        addGoal(
            Goal.Kind.LABEL,
            method,
            entry,
            List.of(new DecisionPaths.Row(row, 0, List.of())),
            probe);
    labels.put(new Label.ConditionOutcome(entry.conditions().getFirst(), true, false), goal);
    rows.put(goal, row);
  }

  private void addLabels(
      Goal.Kind kind,
      MethodFacts method,
      Decision decision,
      List<DecisionPaths.Row> all,
      int firstProbe) {
    all.forEach(
        it -> rows.put(addGoal(kind, method, decision, List.of(it), firstProbe), it.values()));
    BiConsumer<Label, Predicate<DecisionRow>> add =
        (label, shows) ->
            labels.put(
                label,
                addGoal(
                    kind,
                    method,
                    decision,
                    all.stream().filter(it -> shows.test(it.values())).toList(),
                    firstProbe));
    Masking masking = Masking.of(decision);
    for (boolean value : List.of(true, false)) {
      add.accept(new Label.DecisionOutcome(decision.id(), value), it -> it.outcome() == value);
      for (int condition : decision.conditions()) {
        int position = condition - decision.conditions().getFirst();
        Predicate<DecisionRow> has = it -> it.values().get(position) == ConditionValue.of(value);
        add.accept(new Label.ConditionOutcome(condition, value, false), has);
        add.accept(
            new Label.ConditionOutcome(condition, value, true),
            has.and(it -> masking.unmasked(it).get(position)));
      }
    }
  }

  /** It has the guards of the decision's first branch. */
  private int addGoal(
      Goal.Kind kind,
      MethodFacts method,
      Decision decision,
      List<DecisionPaths.Row> shown,
      int firstProbe) {
    BitSet probes = new BitSet();
    shown.forEach(it -> probes.set(firstProbe + it.index()));
    List<List<List<Integer>>> paths = shown.stream().map(DecisionPaths.Row::path).toList();
    List<Integer> edges =
        paths.stream().flatMap(List::stream).flatMap(List::stream).distinct().toList();
    Optional<Goal> first =
        edges.stream()
            .findFirst()
            .flatMap(
                edge ->
                    goals.stream()
                        .filter(it -> it.isBranch() && it.edges().contains(edge))
                        .findFirst());
    goals.add(
        new Goal(
            kind,
            method,
            -1,
            decision.where().line(),
            decision.text(),
            "",
            probes,
            edges,
            paths,
            first.map(Goal::guards).orElse(List.of()),
            first.filter(Goal::inHandler).isPresent()));
    return goals.size() - 1;
  }
}
