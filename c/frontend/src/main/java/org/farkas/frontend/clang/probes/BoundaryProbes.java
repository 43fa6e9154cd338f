package org.farkas.frontend.clang.probes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.model.Decision;
import org.farkas.model.Probe;
import org.jspecify.annotations.NullMarked;

/**
 * Three probes for each comparison of numbers: the left operand equals the right one, is the next
 * value below it, or the next above it. They are passed at the end of the decision, unless a later
 * operand has masked the comparison as in masking MC/DC.
 */
@NullMarked
record BoundaryProbes(ProbeMarks marks, OriginalText original, String text) {
  private static final List<String> OUTCOMES =
      List.of("at the boundary", "just below the boundary", "just above the boundary");

  /** Adds the probes of a function, given the nodes that it evaluates. */
  void add(String function, List<AstNode> evaluated) {
    Map<AstNode, List<AstNode>> byDecision = new LinkedHashMap<>();
    for (AstNode node : evaluated) {
      if (Expressions.comparison(node)
          && ComparisonText.supports(node)
          && !Expressions.constant(node)
          && !ofSystemHeader(node)) {
        byDecision.computeIfAbsent(decision(node), _ -> new ArrayList<>()).add(node);
      }
    }
    byDecision.forEach((decision, comparisons) -> add(function, decision, comparisons));
  }

  private void add(String function, AstNode decision, List<AstNode> comparisons) {
    Map<AstNode, String> relations = new LinkedHashMap<>();
    Map<AstNode, String> firstProbes = new HashMap<>();
    StringBuilder declarations = new StringBuilder();
    StringBuilder probes = new StringBuilder();
    for (AstNode comparison : comparisons) {
      String relation = marks.temporary();
      relations.put(comparison, relation);
      declarations.append("int %s = 0; ".formatted(relation));
      for (int i = 0; i < OUTCOMES.size(); i++) {
        String probe =
            marks.add(
                Decision.Kind.BOUNDARY,
                function,
                original.where(comparison),
                original.ownText(comparison),
                Probe.of(OUTCOMES.get(i)));
        firstProbes.putIfAbsent(comparison, probe);
        probes.append(ProbeMarks.pass(relation + " == " + (i + 1), probe));
      }
    }
    marks.after(Stretch.of(decision), declarations.toString(), probes.toString());
    mask(decision, relations);
    relations.forEach(
        (comparison, relation) ->
            ComparisonText.wrap(
                marks, comparison, relation, Objects.requireNonNull(firstProbes.get(comparison))));
  }

  /** Clears the relations of a left operand when the right one settles the result. */
  private List<String> mask(AstNode operand, Map<AstNode, String> relations) {
    AstNode node = Expressions.seenThrough(operand);
    if (Expressions.not(node)) {
      return mask(node.child(0), relations);
    }
    if (!Expressions.and(node) && !Expressions.or(node)) {
      return Optional.ofNullable(relations.get(node)).stream().toList();
    }
    List<String> left = mask(node.child(0), relations);
    String clear = left.stream().map(each -> each + " = 0; ").collect(Collectors.joining());
    if (!left.isEmpty()) {
      boolean and = Expressions.and(node);
      marks.branch(Stretch.of(node.child(1)), "", and ? "" : clear, and ? clear : "");
    }
    return Stream.concat(left.stream(), mask(node.child(1), relations).stream()).toList();
  }

  /** The outermost {@code &&} or {@code ||} that has the node as a condition, or the node. */
  private static AstNode decision(AstNode condition) {
    AstNode parent = operand(condition).parent();
    return Expressions.and(parent) || Expressions.or(parent) ? decision(parent) : condition;
  }

  /** The node with the negations around it, and all that decisions see through. */
  private static AstNode operand(AstNode node) {
    AstNode parent = node.parent();
    boolean through =
        Expressions.not(parent)
            || Expressions.seenThrough(parent).equals(Expressions.seenThrough(node));
    return through ? operand(parent) : node;
  }

  /** Also true for a comparison that only converts a Boolean, or that {@code assert} tests. */
  private boolean ofSystemHeader(AstNode comparison) {
    AstNode whole = operand(decision(comparison));
    AstNode place = whole.parent();
    return !Expressions.seenThrough(comparison).equals(comparison)
        || original.spelledInSystemHeader(comparison)
        || (Syntax.condition(place, text).filter(whole::equals).isPresent()
            && original.spelledInSystemHeader(place));
  }
}
