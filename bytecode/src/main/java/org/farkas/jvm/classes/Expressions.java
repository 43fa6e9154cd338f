package org.farkas.jvm.classes;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Rebuilds the expressions of a method from its bytecode, to show conditions without the source.
 */
@NullMarked
public final class Expressions {
  private static final int MAX_DEPTH = 5;
  private static final String UNKNOWN = "...";

  /** By opcode from {@code IFEQ} on, the comparison under which a jump is not taken. */
  private static final List<String> FALLS_THROUGH = List.of("!=", "==", ">=", "<", "<=", ">");

  private final MethodNode method;
  private final @Nullable Frame<SourceValue>[] frames;

  Expressions(String owner, MethodNode method) {
    this.method = method;
    try {
      this.frames = new Analyzer<>(new SourceInterpreter()).analyze(owner, method);
    } catch (AnalyzerException e) {
      throw DiagnosticException.user(
          "class-damaged",
          "%s.%s has invalid code: %s".formatted(owner, method.name, e.getMessage()),
          "compile it again");
    }
  }

  /** The instruction that pushed an operand, if there is only one; 0 is the top of the stack. */
  public @Nullable AbstractInsnNode operand(AbstractInsnNode user, int position) {
    Frame<SourceValue> frame = frames[method.instructions.indexOf(user)];
    if (frame == null || position >= frame.getStackSize()) {
      return null;
    }
    Set<AbstractInsnNode> sources = frame.getStack(frame.getStackSize() - 1 - position).insns;
    AbstractInsnNode source = sources.size() == 1 ? sources.iterator().next() : null;
    boolean passes =
        source != null
            && (source.getOpcode() == Opcodes.DUP
                || source.getOpcode() == Opcodes.CHECKCAST
                || (source.getOpcode() >= Opcodes.I2L && source.getOpcode() <= Opcodes.I2S));
    return source != null && passes ? operand(source, 0) : source;
  }

  /** The field on which a method is called, or in whose array an element is stored. */
  Optional<String> receiverField(AbstractInsnNode user) {
    int position = user instanceof MethodInsnNode call ? Type.getArgumentCount(call.desc) : 2;
    return user.getOpcode() != Opcodes.INVOKESTATIC
            && operand(user, position) instanceof FieldInsnNode field
        ? Optional.of(field.name)
        : Optional.empty();
  }

  /** The condition under which a jump falls through. */
  public String condition(AbstractInsnNode jump) {
    int opcode = jump.getOpcode();
    AbstractInsnNode top = operand(jump, 0);
    if (opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL) {
      return text(top, 1) + (opcode == Opcodes.IFNULL ? " != null" : " == null");
    }
    String operator = " " + FALLS_THROUGH.get((opcode - Opcodes.IFEQ) % FALLS_THROUGH.size()) + " ";
    if (opcode >= Opcodes.IF_ICMPEQ) {
      return comparison(jump, operator);
    }
    if (top != null && top.getOpcode() >= Opcodes.LCMP && top.getOpcode() <= Opcodes.DCMPG) {
      return comparison(top, operator);
    }
    if (opcode <= Opcodes.IFNE && descriptor(top).endsWith("Z")) {
      return opcode == Opcodes.IFEQ ? text(top, 0) : "!" + text(top, 1);
    }
    return text(top, 1) + operator + "0";
  }

  private String comparison(AbstractInsnNode user, String operator) {
    AbstractInsnNode left = operand(user, 1);
    AbstractInsnNode right = operand(user, 0);
    return text(left, 1)
        + operator
        + (right != null && MethodCode.constant(right).orElse(null) instanceof Integer key
            ? key(left, key)
            : text(right, 1));
  }

  private String key(@Nullable AbstractInsnNode compared, int key) {
    return descriptor(compared).endsWith("C") ? JavaLiterals.of((char) key) : Integer.toString(key);
  }

  /** The object that an instruction uses, also where the value of an assignment is kept. */
  @Nullable AbstractInsnNode reference(AbstractInsnNode user, int position) {
    AbstractInsnNode source = operand(user, position);
    return source != null
            && user.getOpcode() == Opcodes.PUTFIELD
            && (source.getOpcode() == Opcodes.DUP_X1 || source.getOpcode() == Opcodes.DUP2_X1)
        ? operand(source, 1)
        : source;
  }

  /** An operation that can fail. */
  public String operation(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    if (FaultAnalysis.isArrayAccess(opcode)) {
      // A compound assignment duplicates the array and the index.
      AbstractInsnNode copy = operand(node, FaultAnalysis.referencePosition(node));
      boolean copied = copy != null && copy.getOpcode() == Opcodes.DUP2;
      AbstractInsnNode user = copy != null && copied ? copy : node;
      int index = copied ? 0 : FaultAnalysis.referencePosition(node) - 1;
      return text(operand(user, index + 1), 1) + "[" + text(operand(user, index), 0) + "]";
    }
    return switch (opcode) {
      case Opcodes.PUTFIELD -> member(text(reference(node, 1), 1), ((FieldInsnNode) node).name);
      case Opcodes.MONITORENTER -> "synchronized (" + text(operand(node, 0), 0) + ")";
      case Opcodes.CHECKCAST ->
          "(%s) %s".formatted(typeName(((TypeInsnNode) node).desc), text(operand(node, 0), 1));
      case Opcodes.NEWARRAY, Opcodes.ANEWARRAY, Opcodes.MULTIANEWARRAY ->
          "new array[" + text(operand(node, 0), 0) + "]";
      default ->
          node instanceof MethodInsnNode call && call.name.equals("<init>")
              ? text(node, 0)
                  .replaceFirst(
                      ".*?<init>", Matcher.quoteReplacement("new " + typeName(call.owner)))
              : text(node, 0);
    };
  }

  private static String typeName(String internalName) {
    return simpleName(Type.getObjectType(internalName).getClassName());
  }

  /** The operand of a switch. */
  String selector(AbstractInsnNode choice) {
    AbstractInsnNode top = operand(choice, 0);
    return text(
            top != null && isIndex(top)
                ? operand(top, top instanceof InvokeDynamicInsnNode ? 1 : 0)
                : top,
            0)
        .replace(".ordinal()", "");
  }

  /** The label of a key; none where the compiler has replaced the labels with numbers. */
  Optional<String> label(AbstractInsnNode choice, int key) {
    AbstractInsnNode top = operand(choice, 0);
    if (top instanceof InvokeDynamicInsnNode dynamic) {
      Object label = key < 0 ? "null" : key < dynamic.bsmArgs.length ? dynamic.bsmArgs[key] : null;
      return label instanceof Type type
          ? Optional.of(simpleName(type.getClassName()))
          : label instanceof String || label instanceof Integer
              ? Optional.of(label.toString())
              : Optional.empty();
    }
    boolean numbered =
        top == null
            || isIndex(top)
            || (descriptor(top).isEmpty() && top instanceof VarInsnNode)
            || (top instanceof MethodInsnNode call && call.name.matches("ordinal|hashCode"));
    return numbered ? Optional.empty() : Optional.of(key(top, key));
  }

  private boolean isIndex(AbstractInsnNode node) {
    return node instanceof InvokeDynamicInsnNode
        || (node.getOpcode() == Opcodes.IALOAD && text(operand(node, 1), 0).contains("$S"));
  }

  private String descriptor(@Nullable AbstractInsnNode node) {
    return switch (node) {
      case MethodInsnNode call -> call.desc;
      case FieldInsnNode field -> field.desc;
      case VarInsnNode local -> variable(local).map(each -> each.desc).orElse("");
      case null -> "";
      default ->
          node.getOpcode() == Opcodes.INSTANCEOF
              ? "Z"
              : node.getOpcode() == Opcodes.CALOAD ? "C" : "";
    };
  }

  private Optional<LocalVariableNode> variable(VarInsnNode load) {
    return variable(load, load.var);
  }

  /** The variable of the source that a slot holds at an instruction. */
  public Optional<LocalVariableNode> variable(AbstractInsnNode node, int slot) {
    int at = method.instructions.indexOf(node);
    if (method.localVariables == null || method.localVariables.isEmpty()) {
      return parameter(slot);
    }
    return method.localVariables.stream()
        .filter(
            each ->
                each.index == slot
                    && method.instructions.indexOf(each.start) <= at
                    && at < method.instructions.indexOf(each.end))
        .findFirst();
  }

  /** Without debug information, parameters are called {@code arg1}, {@code arg2} and so on. */
  private Optional<LocalVariableNode> parameter(int slot) {
    int next = (method.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
    Type[] types = Type.getArgumentTypes(method.desc);
    for (int i = 0; i < types.length; next += types[i].getSize(), i++) {
      if (next == slot) {
        return Optional.of(
            new LocalVariableNode(
                "arg" + (i + 1), types[i].getDescriptor(), null, null, null, slot));
      }
    }
    return Optional.empty();
  }

  /** The expression whose value an instruction pushes. */
  public String value(AbstractInsnNode node) {
    return text(node, 0);
  }

  /** The expression of an operand; 0 is the top of the stack. */
  public String operandValue(AbstractInsnNode user, int position) {
    return text(operand(user, position), 0);
  }

  /** The same as a part of the user's expression. */
  public String nestedOperand(AbstractInsnNode user, int position) {
    return text(operand(user, position), 1);
  }

  /** At a depth above 0, an expression with an operator stands in parentheses. */
  private String text(@Nullable AbstractInsnNode node, int depth) {
    if (node == null || depth > MAX_DEPTH) {
      return UNKNOWN;
    }
    int opcode = node.getOpcode();
    IntFunction<String> operand = position -> text(operand(node, position), depth + 1);
    return switch (node) {
      case VarInsnNode local ->
          variable(local)
              .map(each -> each.name)
              .orElse(
                  local.var == 0 && (method.access & Opcodes.ACC_STATIC) == 0
                      ? "this"
                      : "var" + local.var);
      case FieldInsnNode field ->
          opcode == Opcodes.GETSTATIC ? field.name : member(operand.apply(0), field.name);
      case MethodInsnNode call -> {
        int count = Type.getArgumentCount(call.desc);
        String arguments =
            IntStream.range(0, count)
                .mapToObj(i -> operand.apply(count - 1 - i))
                .collect(Collectors.joining(", ", "(", ")"));
        yield (opcode == Opcodes.INVOKESTATIC ? call.name : member(operand.apply(count), call.name))
            + arguments;
      }
      case TypeInsnNode type when opcode == Opcodes.INSTANCEOF ->
          nested(operand.apply(0) + " instanceof " + typeName(type.desc), depth);
      case InsnNode _ when opcode == Opcodes.ARRAYLENGTH -> operand.apply(0) + ".length";
      case InsnNode _ when opcode == Opcodes.ACONST_NULL -> "null";
      case InsnNode _ when opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD ->
          operand.apply(1) + "[" + operand.apply(0) + "]";
      case InsnNode _ when opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG ->
          "-" + operand.apply(0);
      case InsnNode _ when opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR -> {
        String operator =
            opcode < Opcodes.INEG
                ? List.of("+", "-", "*", "/", "%").get((opcode - Opcodes.IADD) / 4)
                : List.of("<<", ">>", ">>>", "&", "|", "^").get((opcode - Opcodes.ISHL) / 2);
        yield nested(operand.apply(1) + " " + operator + " " + operand.apply(0), depth);
      }
      default ->
          MethodCode.constant(node)
              .map(
                  value ->
                      value instanceof Type type
                          ? simpleName(type.getClassName()) + ".class"
                          : JavaLiterals.of(value))
              .orElse(UNKNOWN);
    };
  }

  private static String nested(String expression, int depth) {
    return depth > 0 ? "(" + expression + ")" : expression;
  }

  private static String member(String object, String name) {
    return object.matches("this(\\$\\d+)?") ? name : object + "." + name;
  }

  static String simpleName(String className) {
    return className.substring(
        Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
  }
}
