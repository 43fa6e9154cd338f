package org.farkas.jvm.classes;

import java.lang.reflect.Field;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Something in a class that a test can cover.
 *
 * @param site the same number for all branches of one instruction
 * @param text the condition, the operand of the switch, the kind of exit, or the operations
 * @param outcome {@code true}, {@code false} or a switch label; the cause of a fault; else empty
 * @param probes JaCoCo's probes, any one of which covers it
 * @param edges for a branch or an exception, the edges whose distances guide the search
 * @param paths any one of which covers it; a run takes one edge of each step of a path
 * @param guards the edges on which it is control dependent
 * @param inHandler whether only an exception leads to it
 */
@NullMarked
public record Goal(
    Kind kind,
    MethodFacts method,
    int site,
    int line,
    String text,
    String outcome,
    BitSet probes,
    List<Integer> edges,
    List<List<List<Integer>>> paths,
    List<Integer> guards,
    boolean inHandler) {

  /** Branches are always targets, exceptional exits on request; returns only improve the suite. */
  public enum Kind {
    JUMP,
    CASE,
    RETURN,
    THROW,
    /** An operation of a branch raises an exception. */
    ESCAPE,
    /** One operation fails for one cause; it is no target, but guides the search. */
    FAULT,
    /** An entry, or some rows of a decision of the source. */
    LABEL,
    /** A label of a decision that is not found in the bytecode. */
    UNMATCHED
  }

  /** Whether its condition compares two constants, as the compiler writes for some patterns. */
  public boolean isConstant() {
    return kind == Kind.JUMP && text.matches("-?\\d+ \\S+ -?\\d+");
  }

  /** The jump or switch of a branch. */
  Optional<AbstractInsnNode> instruction() {
    return method.code().firstEdges().entrySet().stream()
        .filter(each -> isBranch() && !edges.isEmpty() && each.getValue() <= edges.getFirst())
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  /** Whether it is the default of a switch that has a case for each constant of its enum. */
  public boolean isDefaultOfFullSwitch(ClassPath classPath) {
    AbstractInsnNode choice = kind == Kind.CASE ? instruction().orElse(null) : null;
    if (choice == null || !edges.equals(List.of(method.code().edge(choice, 0)))) {
      return false;
    }
    AbstractInsnNode index = method.expressions().operand(choice, 0);
    if (index != null
        && index.getOpcode() == Opcodes.IALOAD
        && method.expressions().operand(index, 1) instanceof FieldInsnNode table
        && table.name.startsWith("$SwitchMap$")) {
      index = method.expressions().operand(index, 0);
    }
    long cases = MethodCode.keys(choice).values().stream().filter(each -> each != 0).count();
    return index instanceof MethodInsnNode call
        && call.name.equals("ordinal")
        && classPath
            .find(call.owner.replace('/', '.'))
            .filter(Class::isEnum)
            .filter(
                type ->
                    Stream.of(type.getDeclaredFields()).filter(Field::isEnumConstant).count()
                        == cases)
            .isPresent();
  }

  /** Whether an exception on any of its edges covers it. */
  public boolean isFailure() {
    return kind == Kind.ESCAPE || kind == Kind.FAULT;
  }

  public boolean isOfSource() {
    return kind == Kind.LABEL || kind == Kind.UNMATCHED;
  }

  /** Whether it is infeasible if no call takes one of its paths. */
  public boolean isProvable() {
    return !paths.contains(List.<List<Integer>>of())
        && (kind == Kind.LABEL || (isBranch() && !edges.isEmpty()));
  }

  /** The same goal with an empty path, which no proof can refute. */
  Goal unprovable() {
    return new Goal(
        kind,
        method,
        site,
        line,
        text,
        outcome,
        probes,
        edges,
        List.of(List.of()),
        guards,
        inHandler);
  }

  public boolean isBranch() {
    return kind == Kind.JUMP || kind == Kind.CASE;
  }
}
