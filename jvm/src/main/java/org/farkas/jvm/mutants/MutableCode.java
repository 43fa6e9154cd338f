package org.farkas.jvm.mutants;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.classes.Expressions;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.classes.MethodFacts;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The instructions of a method that get mutants. Left out are those that the compiler generates,
 * and those whose effect no test asserts: logging, {@code assert} statements and hash codes.
 */
@NullMarked
final class MutableCode {
  private static final Pattern LOGGING =
      Pattern.compile(
          "(java/util/logging|org/slf4j|org/apache/(log4j|logging|commons/logging))/.*|java/lang/System\\$Logger");

  private static final MethodFacts.Call RECORD_CONSTRUCTOR =
      new MethodFacts.Call("java.lang.Record", "<init>", "()V");

  private final MethodFacts method;
  private final MethodNode node;
  private final Expressions expressions;
  private final boolean named;

  MutableCode(MethodFacts method) {
    this.method = method;
    this.node = method.code().node();
    this.expressions = method.expressions();
    this.named = node.localVariables != null && !node.localVariables.isEmpty();
  }

  List<AbstractInsnNode> instructions() {
    if (node.name.equals("<clinit>") || (node.name + node.desc).equals("hashCode()I")) {
      return List.of();
    }
    Set<Integer> unasserted =
        Stream.of(node.instructions.toArray())
            .filter(MutableCode::isUnasserted)
            .map(MethodCode::line)
            .filter(line -> line > 0)
            .collect(Collectors.toSet());
    return Stream.of(node.instructions.toArray())
        .filter(each -> each.getOpcode() >= 0 && method.counts(each) && !isGenerated(each))
        .filter(each -> unasserted.isEmpty() || !unasserted.contains(MethodCode.line(each)))
        .toList();
  }

  private static boolean isUnasserted(AbstractInsnNode each) {
    return (each instanceof MethodInsnNode call && LOGGING.matcher(call.owner).matches())
        || (each instanceof FieldInsnNode field && field.name.equals("$assertionsDisabled"));
  }

  /** What JaCoCo's filters leave, because it has no branch of its own, or is a loop. */
  private boolean isGenerated(AbstractInsnNode each) {
    int opcode = each.getOpcode();
    if (MethodCode.constant(each).isPresent()) {
      return isTemporary(each.getNext())
          || isBooleanResult(each)
          || isInitialiserIndex(each)
          || (isArrayCreation(each.getNext())
              && each.getNext().getNext().getOpcode() == Opcodes.DUP);
    }
    return switch (each) {
      case IincInsnNode step -> named && expressions.variable(step, step.var).isEmpty();
      case JumpInsnNode _ -> {
        AbstractInsnNode operand = expressions.operand(each, 0);
        yield isTemporary(
                operand instanceof MethodInsnNode call && call.name.equals("hasNext")
                    ? call.getPrevious()
                    : operand)
            || (MethodCode.constant(each.getPrevious()).isPresent()
                && opcode <= Opcodes.IFLE
                && expressions.operand(each, 0) != null);
      }
      case FieldInsnNode field ->
          field.name.contains("$")
              || (field.getOpcode() == Opcodes.PUTFIELD
                  && method.calls().contains(RECORD_CONSTRUCTOR));
      case MethodInsnNode call ->
          call.name.matches("requireNonNull|getClass")
              && call.getPrevious() != null
              && call.getPrevious().getOpcode() == Opcodes.DUP;
      default ->
          opcode >= Opcodes.IASTORE
              && opcode <= Opcodes.SASTORE
              && isInitialiserIndex(expressions.operand(each, 1));
    };
  }

  /** Whether it uses a local variable that the source does not have, as a for-each loop does. */
  private boolean isTemporary(@Nullable AbstractInsnNode each) {
    return named
        && each instanceof VarInsnNode local
        && expressions.variable(local, local.var).isEmpty()
        && expressions.variable(local.getNext(), local.var).isEmpty();
  }

  /** Whether it is one of the two constants that turn a condition into a value. */
  private static boolean isBooleanResult(AbstractInsnNode constant) {
    AbstractInsnNode one =
        constant.getOpcode() == Opcodes.ICONST_0 ? real(real(constant, false), false) : constant;
    return opcode(one) == Opcodes.ICONST_1
        && opcode(real(one, true)) == Opcodes.GOTO
        && opcode(real(real(one, true), true)) == Opcodes.ICONST_0;
  }

  private static boolean isInitialiserIndex(@Nullable AbstractInsnNode constant) {
    AbstractInsnNode copy = real(constant, false);
    AbstractInsnNode before = real(copy, false);
    return opcode(copy) == Opcodes.DUP
        && (isArrayCreation(before)
            || (opcode(before) >= Opcodes.IASTORE && opcode(before) <= Opcodes.SASTORE));
  }

  private static boolean isArrayCreation(@Nullable AbstractInsnNode each) {
    return opcode(each) == Opcodes.NEWARRAY || opcode(each) == Opcodes.ANEWARRAY;
  }

  private static int opcode(@Nullable AbstractInsnNode each) {
    return each == null ? -1 : each.getOpcode();
  }

  /** The next or the previous instruction, without labels and frames. */
  private static @Nullable AbstractInsnNode real(@Nullable AbstractInsnNode from, boolean next) {
    AbstractInsnNode each = from == null ? null : next ? from.getNext() : from.getPrevious();
    return each == null || each.getOpcode() >= 0 ? each : real(each, next);
  }
}
