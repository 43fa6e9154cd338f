package org.farkas.jvm.decisions;

import com.sun.source.tree.Tree;
import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.jspecify.annotations.NullMarked;

/**
 * A method, lambda or initialiser of the source.
 *
 * @param method its name in the class file; only {@code lambda} for a lambda
 * @param declared whether it is a method or constructor, whose entry is a target
 * @param jumps in the order in which javac writes them
 */
@NullMarked
public record SourceBody(
    String method,
    boolean declared,
    SourceSpan where,
    int lastLine,
    List<Jump> jumps,
    List<Choice> decisions,
    List<Switch> switches) {
  /** In the place of an edge, where code is reached without a jump. */
  static final int START = -1;

  /**
   * A conditional jump. That with the index i has the edges 2i for true and 2i + 1 for false.
   *
   * @param relation of its operands; a Boolean value is unequal to zero
   */
  public record Jump(Optional<Tree.Kind> relation, int firstLine, int lastLine) {}

  /** The edges on which an expression has each value. */
  public record Exits(List<Integer> whenTrue, List<Integer> whenFalse) {
    boolean isEmpty() {
      return whenTrue.isEmpty() && whenFalse.isEmpty();
    }

    List<Integer> when(boolean value) {
      return value ? whenTrue : whenFalse;
    }
  }

  /**
   * A switch, whose instruction has one of these lines.
   *
   * @param text of its operand
   * @param fallback its {@code default}, if it has one
   */
  public record Switch(
      SourceSpan where,
      String text,
      int firstLine,
      int lastLine,
      List<Case> cases,
      Optional<Case> fallback) {}

  /**
   * One label.
   *
   * @param value a number, a string or the name of an enum constant; empty for anything else
   */
  public record Case(SourceSpan where, String text, Optional<Object> value) {}

  /** A condition. */
  public record Leaf(SourceSpan where, String text, Optional<Boolean> constant, Exits exits) {}

  /** A decision. The numbers in its tree are the positions of its leaves. */
  public record Choice(
      Decision.Kind kind, SourceSpan where, String text, DecisionTree tree, List<Leaf> leaves) {
    /** Whether constants alone decide it, as in {@code DEBUG && x}. Such a decision has no code. */
    public boolean isConstant() {
      return leaves.stream()
          .allMatch(
              it ->
                  it.constant.isPresent()
                      || (it.exits.isEmpty() && !leaves.getFirst().exits.isEmpty()));
    }
  }

  public boolean holds(int line) {
    return where.line() <= line && line <= lastLine;
  }

  public boolean isNamed(String name) {
    return method.equals(name.startsWith("lambda$") ? "lambda" : name);
  }
}
