package org.farkas.jvm.mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.jvm.classes.Expressions;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.Numbers;
import org.farkas.model.Mutant.Kind;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Finds the mutants of one method. */
@NullMarked
final class MutantFinder {
  /** In the order of their opcodes. */
  private static final List<String> OPERATORS =
      List.of("+", "-", "*", "/", "%", "<<", ">>", ">>>", "&", "|", "^");

  private static final List<String> OTHER_OPERATORS =
      List.of("-", "+", "/", "*", "*", ">>", "<<", "<<", "|", "&", "&");

  /** In the order of their opcodes. */
  private static final List<Type> NUMBERS =
      List.of(Type.INT_TYPE, Type.LONG_TYPE, Type.FLOAT_TYPE, Type.DOUBLE_TYPE);

  private static final Type OBJECT = Type.getType(Object.class);

  private static final Pattern SYMMETRIC =
      Pattern.compile("min|max|hypot|gcd|equals|deepEquals|hash|(add|multiply)Exact");

  /** A mutant that has no number yet. */
  record Found(AbstractInsnNode at, Change change, Kind kind, String text, String replacement) {
    /** Whether it moves the boundary of a comparison with the constant of another mutant. */
    boolean compares(Found constant) {
      if (!(change instanceof Change.Boundary && constant.change instanceof Change.Constant)) {
        return false;
      }
      AbstractInsnNode next = constant.at.getNext();
      return at.equals(MutantInstrumenter.isWideComparison(next) ? next.getNext() : next);
    }
  }

  private final MethodFacts method;
  private final Expressions expressions;
  private final List<Found> found = new ArrayList<>();

  private MutantFinder(MethodFacts method) {
    this.method = method;
    this.expressions = method.expressions();
  }

  /** The mutants in the order of their instructions. */
  static List<Found> of(MethodFacts method) {
    MutantFinder finder = new MutantFinder(method);
    new MutableCode(method).instructions().forEach(finder::visit);
    return finder.found;
  }

  private void add(AbstractInsnNode at, Change change, Kind kind, String text, String replacement) {
    found.add(new Found(at, change, kind, text, replacement));
  }

  private void visit(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    if (node instanceof JumpInsnNode && method.code().isBranch(node)) {
      condition(node);
    } else if (node instanceof MethodInsnNode call) {
      call(call);
    } else if (node instanceof IincInsnNode step) {
      String name =
          expressions.variable(step, step.var).map(each -> each.name).orElse("var" + step.var);
      add(
          node,
          new Change.Increment(),
          Kind.ARITHMETIC,
          name + step(step.incr),
          name + step(-step.incr));
    } else if (opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG) {
      String text = expressions.value(node);
      add(
          node,
          new Change.Sign(NUMBERS.get(opcode - Opcodes.INEG)),
          Kind.ARITHMETIC,
          text,
          text.substring(1));
    } else if (opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR) {
      operator(node);
    } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN) {
      returned(node);
    } else if (MethodCode.constant(node).orElse(null) instanceof Number number) {
      constant(node, number);
    } else {
      assignment(node);
    }
  }

  private static String step(int amount) {
    return amount == 1
        ? "++"
        : amount == -1 ? "--" : amount < 0 ? " -= " + -amount : " += " + amount;
  }

  /**
   * A condition that is always true or always false stands for its negation, and for a wrong {@code
   * &&} or {@code ||} beside it: tests that kill these two also show those.
   */
  private void condition(AbstractInsnNode jump) {
    String text = expressions.condition(jump);
    int opcode = jump.getOpcode();
    if (opcode < Opcodes.IF_ACMPEQ && (opcode - Opcodes.IFEQ) % 6 >= 2) {
      String other = List.of(">", "<=", "<", ">=").get((opcode - Opcodes.IFEQ) % 6 - 2);
      add(
          jump,
          new Change.Boundary(),
          Kind.RELATIONAL,
          text,
          text.replaceFirst("(?s)(.*) [<>]=? ", "$1 " + other + " "));
    }
    add(jump, new Change.FixedJump(false), Kind.LOGICAL, text, "true");
    add(jump, new Change.FixedJump(true), Kind.LOGICAL, text, "false");
  }

  private void operator(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    int type = opcode < Opcodes.ISHL ? (opcode - Opcodes.IADD) % 4 : (opcode - Opcodes.ISHL) % 2;
    int index =
        opcode < Opcodes.ISHL ? (opcode - Opcodes.IADD) / 4 : 5 + (opcode - Opcodes.ISHL) / 2;
    int other = OPERATORS.indexOf(OTHER_OPERATORS.get(index));
    int otherOpcode = other < 5 ? Opcodes.IADD + 4 * other : Opcodes.ISHL + 2 * (other - 5);
    String left = expressions.nestedOperand(node, 1) + " ";
    String right = " " + expressions.nestedOperand(node, 0);
    add(
        node,
        new Change.Operator(NUMBERS.get(type), opcode - type, otherOpcode),
        opcode >= Opcodes.IAND ? Kind.LOGICAL : Kind.ARITHMETIC,
        left + OPERATORS.get(index) + right,
        left + OPERATORS.get(other) + right);
  }

  /** 1 becomes 0, because it may stand for {@code true}. */
  private void constant(AbstractInsnNode node, Number number) {
    Object other =
        Numbers.as(
            number.getClass(),
            number.doubleValue() == 1
                ? (Number) 0
                : number instanceof Integer || number instanceof Long
                    ? (Number) (number.longValue() + 1)
                    : (Number) (number.doubleValue() + 1));
    Type type =
        NUMBERS.get(
            List.of(Integer.class, Long.class, Float.class, Double.class)
                .indexOf(number.getClass()));
    if (!other.equals(number) && node.getNext().getOpcode() != type.getOpcode(Opcodes.IRETURN)) {
      add(
          node,
          new Change.Constant(type, other),
          Kind.CONSTANT,
          JavaLiterals.of(number),
          JavaLiterals.of(other));
    }
  }

  private void returned(AbstractInsnNode node) {
    Type type = Type.getReturnType(method.descriptor());
    String text = expressions.operandValue(node, 0);
    ReturnedValues.instead(type, text)
        .forEach(
            each ->
                add(
                    node,
                    new Change.Returned(type, each.value()),
                    Kind.CONSTANT,
                    "return " + each.original(),
                    "return " + each.text()));
  }

  private void call(MethodInsnNode call) {
    List<Type> arguments = List.of(Type.getArgumentTypes(call.desc));
    String text = expressions.operation(call);
    IntFunction<String> argument = i -> expressions.nestedOperand(call, arguments.size() - 1 - i);
    boolean leaves =
        !call.owner.startsWith("java/")
            && !call.owner.matches(".*(Exception|Error)")
            && (call.getOpcode() == Opcodes.INVOKEINTERFACE
                || (call.name.equals("<init>") && !method.name().equals("<init>")));
    IntStream.range(0, SYMMETRIC.matcher(call.name).matches() ? 0 : arguments.size() - 1)
        .filter(i -> arguments.get(i).equals(arguments.get(i + 1)))
        .filter(i -> !arguments.get(i).equals(OBJECT)) // these are mostly different generic types
        .filter(i -> !argument.apply(i).equals(argument.apply(i + 1)))
        .limit(leaves ? arguments.size() : 1)
        .forEach(
            i ->
                add(
                    call,
                    new Change.Swap(i),
                    Kind.SWAPPED_ARGUMENTS,
                    text,
                    text.replace(
                        argument.apply(i) + ", " + argument.apply(i + 1),
                        argument.apply(i + 1) + ", " + argument.apply(i))));
    for (int i = 0; leaves && i < arguments.size(); i++) {
      drop(call, i, arguments);
    }
    Type result = Type.getReturnType(call.desc);
    int next = call.getNext().getOpcode();
    if (!call.name.equals("<init>")
        && (result.getSize() == 0 || next == Opcodes.POP || next == Opcodes.POP2)) {
      List<Type> operands = new ArrayList<>(arguments);
      if (call.getOpcode() != Opcodes.INVOKESTATIC) {
        operands.addFirst(Type.getObjectType(call.owner));
      }
      add(call, new Change.Skip(operands, result), Kind.DELETED_CALL, text, "");
    }
  }

  /** Ends the flow of a number or a text into a collaborator or a new object. */
  private void drop(MethodInsnNode call, int position, List<Type> arguments) {
    Type type = arguments.get(position);
    int depth = arguments.size() - 1 - position;
    AbstractInsnNode source = expressions.operand(call, depth);
    if (source != null
        && source.getOpcode() != Opcodes.ACONST_NULL
        && MethodCode.constant(source).isEmpty()
        && !type.equals(OBJECT)
        && (NUMBERS.contains(type) || type.getDescriptor().startsWith("Ljava/"))) {
      ReturnedValues.instead(type, expressions.nestedOperand(call, depth))
          .forEach(
              it ->
                  add(
                      call,
                      new Change.Dropped(position, it.value()),
                      Kind.CONSTANT,
                      it.original(),
                      it.text()));
    }
  }

  /** The first assignment to a local variable lies before its scope, and is not deleted. */
  private void assignment(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    if (node instanceof VarInsnNode local && opcode >= Opcodes.ISTORE && opcode < Opcodes.ASTORE) {
      expressions
          .variable(local, local.var)
          .ifPresent(
              each ->
                  deleted(
                      node, new Change.KeptLocal(NUMBERS.get(opcode - Opcodes.ISTORE)), each.name));
    } else if (node instanceof FieldInsnNode field && opcode == Opcodes.PUTSTATIC) {
      deleted(node, new Change.Skip(List.of(Type.getType(field.desc)), Type.VOID_TYPE), field.name);
    } else if (node instanceof FieldInsnNode field && opcode == Opcodes.PUTFIELD) {
      deleted(
          node,
          new Change.Skip(List.of(OBJECT, Type.getType(field.desc)), Type.VOID_TYPE),
          expressions.operation(node));
    } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      Type element = opcode <= Opcodes.DASTORE ? NUMBERS.get(opcode - Opcodes.IASTORE) : OBJECT;
      deleted(
          node,
          new Change.Skip(List.of(OBJECT, Type.INT_TYPE, element), Type.VOID_TYPE),
          expressions.operation(node));
    }
  }

  private void deleted(AbstractInsnNode store, Change change, String variable) {
    String value = expressions.operandValue(store, 0);
    String text = (variable.equals(value) ? "this." : "") + variable + " = " + value;
    add(store, change, Kind.DELETED_STATEMENT, text, "");
  }
}
