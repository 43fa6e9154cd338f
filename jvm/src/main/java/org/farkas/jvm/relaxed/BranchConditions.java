package org.farkas.jvm.relaxed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.jvm.classes.MethodCode;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.analysis.Frame;

/** Reads the conditions of a jump or a switch from the stack before it. */
@NullMarked
record BranchConditions(TermContext terms, SymbolicInterpreter interpreter) {
  private static final int RELATIONS = 6;

  /** One condition for each successor, in their order. */
  List<Condition> of(AbstractInsnNode branch, Frame<Symbol> frame, int successors) {
    Symbol top = frame.getStack(frame.getStackSize() - 1);
    if (!(branch instanceof JumpInsnNode)) {
      return cases(MethodCode.keys(branch), top.integer(), successors);
    }
    int opcode = branch.getOpcode();
    if (opcode >= Opcodes.IF_ACMPEQ) {
      Term unknown = interpreter.fresh(1);
      return outcomes(unknown, unknown, List.of());
    }
    List<Term> sides =
        opcode >= Opcodes.IF_ICMPEQ
            ? List.of(frame.getStack(frame.getStackSize() - 2).integer(), top.integer())
            : top.compared().isEmpty()
                ? List.of(top.integer(), terms.constant(Integer.SIZE, 0))
                : top.compared();
    Term left = sides.getFirst();
    Term right = sides.getLast();
    Term jumps =
        switch (Opcodes.IFEQ + (opcode - Opcodes.IFEQ) % RELATIONS) {
          case Opcodes.IFEQ -> terms.eq(left, right);
          case Opcodes.IFNE -> terms.not(terms.eq(left, right));
          case Opcodes.IFLT -> terms.make(Operator.SLT, left, right);
          case Opcodes.IFGE -> terms.not(terms.make(Operator.SLT, left, right));
          case Opcodes.IFGT -> terms.make(Operator.SLT, right, left);
          default -> terms.not(terms.make(Operator.SLT, right, left));
        };
    return outcomes(jumps, left, List.of(right));
  }

  private List<Condition> outcomes(Term jumps, Term operand, List<Term> goals) {
    return List.of(
        new Condition(terms.not(jumps), operand, goals), new Condition(jumps, operand, goals));
  }

  private List<Condition> cases(Map<Integer, Integer> positions, Term operand, int successors) {
    List<List<Term>> keys = new ArrayList<>();
    while (keys.size() < successors) {
      keys.add(new ArrayList<>());
    }
    positions.forEach((key, at) -> keys.get(at).add(terms.constant(Integer.SIZE, key)));
    List<Condition> cases = new ArrayList<>();
    for (List<Term> own : keys.subList(1, successors)) {
      Term matches = terms.any(own.stream().map(key -> terms.eq(operand, key)).toList());
      cases.add(new Condition(matches, operand, own));
    }
    Term listed = terms.any(cases.stream().map(Condition::holds).toList());
    cases.addFirst(new Condition(terms.not(listed), operand, List.of()));
    return cases;
  }
}
