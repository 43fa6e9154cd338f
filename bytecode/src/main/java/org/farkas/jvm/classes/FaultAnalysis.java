package org.farkas.jvm.classes;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Finds how the instructions of one method can fail. It leaves out what plainly cannot happen. */
@NullMarked
final class FaultAnalysis {
  /** The methods that fail only on a null receiver, as owner, name and descriptor. */
  private static final Pattern SAFE_CALLS =
      Pattern.compile(
          String.join(
              "|",
              "java/(lang|util)/\\w+\\.<init>\\(\\)V",
              "java/lang/Enum\\.<init>.*",
              ".*(Exception|Error)\\.<init>.*",
              ".*\\.(getClass|ordinal|desiredAssertionStatus)\\(\\).*",
              "java/lang/StringBu\\w+\\.(append\\(([A-Z]|Ljava/lang/String;)\\)|toString|length).*",
              "java/lang/String\\.(length|is(Empty|Blank)|equals|hashCode|trim|strip|to\\w+\\(\\)).*",
              "java/lang/\\w+\\.(\\w+Value\\(\\)|(valueOf|toString|compare|is\\w+)\\([BCDFJSZ]+\\)).*",
              "java/lang/(Integer|String)\\.(valueOf|toString|compare)\\(I\\).*",
              "java/lang/Math\\.(?!\\w+(Exact|Div|Mod)|clamp).*",
              "java/util/\\w+\\.(size|isEmpty|iterator|hasNext)\\(\\).*"));

  private static final Pattern INDEXED_CALLS =
      Pattern.compile(
          "java/lang/(String|CharSequence)\\.charAt\\(I\\)C"
              + "|java/util/(Array|Linked)?List\\.(get|remove)\\(I\\).*");

  private final Expressions expressions;
  private final Set<String> nonNullFields;
  private final CheckedLocals locals;

  /**
   * Analyses a method.
   *
   * @param nonNullFields see {@link #nonNullFields}
   */
  FaultAnalysis(MethodFacts method, Set<String> nonNullFields) {
    this.expressions = method.expressions();
    this.nonNullFields = nonNullFields;
    this.locals = new CheckedLocals(method.code(), expressions);
  }

  /** The final fields of a class that only ever get a new object, as {@code owner.name}. */
  static Set<String> nonNullFields(ClassNode type) {
    Set<String> fields = new HashSet<>();
    type.fields.stream()
        .filter(field -> (field.access & Opcodes.ACC_FINAL) != 0)
        .forEach(field -> fields.add(type.name + "." + field.name));
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode each : method.instructions) {
        if (each instanceof FieldInsnNode field
            && (each.getOpcode() == Opcodes.PUTFIELD || each.getOpcode() == Opcodes.PUTSTATIC)) {
          AbstractInsnNode last = each.getPrevious();
          boolean constructed = last instanceof MethodInsnNode call && call.name.equals("<init>");
          if (!constructed && !creates(last) && !isArrayStore(last.getOpcode())) {
            fields.remove(field.owner + "." + field.name);
          }
        }
      }
    }
    return fields;
  }

  Set<Fault> of(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    int position = referencePosition(node);
    AbstractInsnNode reference = position < 0 ? null : expressions.reference(node, position);
    if (position >= 0 && !isNonNull(reference, node)) {
      faults.add(Fault.NULL);
    }
    AbstractInsnNode top = expressions.operand(node, 0);
    double constant =
        top != null && MethodCode.constant(top).orElse(null) instanceof Number number
            ? number.doubleValue()
            : Double.NaN;
    switch (opcode) {
      case Opcodes.IDIV, Opcodes.LDIV, Opcodes.IREM, Opcodes.LREM -> {
        if (Double.isNaN(constant) ? !locals.hasNonZeroOperand(node) : constant == 0) {
          faults.add(Fault.DIVISOR);
        }
      }
      case Opcodes.NEWARRAY, Opcodes.ANEWARRAY, Opcodes.MULTIANEWARRAY -> {
        if (!(constant >= 0) && (top == null || top.getOpcode() != Opcodes.ARRAYLENGTH)) {
          faults.add(Fault.SIZE);
        }
      }
      case Opcodes.CHECKCAST -> {
        if (!locals.hasType(top, ((TypeInsnNode) node).desc, node)) {
          faults.add(Fault.CAST);
        }
      }
      default -> {
        if (node instanceof MethodInsnNode call && !matches(SAFE_CALLS, call)) {
          faults.add(Fault.CALL);
        }
        // The compiler's own accesses, in array initialisers and switches on enums, cannot fail.
        if (node instanceof MethodInsnNode call
            ? matches(INDEXED_CALLS, call)
            : isArrayAccess(opcode)
                && !(isArrayStore(opcode) && creates(reference))
                && !isSynthetic(reference)) {
          faults.add(Fault.INDEX);
        }
      }
    }
    return faults;
  }

  /** How many operands lie above the reference that an instruction dereferences; -1 without one. */
  static int referencePosition(AbstractInsnNode node) {
    int opcode = node.getOpcode();
    return switch (opcode) {
      case Opcodes.GETFIELD, Opcodes.ARRAYLENGTH, Opcodes.MONITORENTER -> 0;
      case Opcodes.PUTFIELD -> 1;
      case Opcodes.INVOKEVIRTUAL, Opcodes.INVOKEINTERFACE ->
          Type.getArgumentCount(((MethodInsnNode) node).desc);
      default -> isArrayStore(opcode) ? 2 : isArrayAccess(opcode) ? 1 : -1;
    };
  }

  static boolean isArrayStore(int opcode) {
    return opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
  }

  static boolean isArrayAccess(int opcode) {
    return isArrayStore(opcode) || (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD);
  }

  private boolean isNonNull(@Nullable AbstractInsnNode source, AbstractInsnNode user) {
    return creates(source)
        || isSynthetic(source)
        || locals.isNonNull(source, user)
        || (source instanceof FieldInsnNode field
            && (nonNullFields.contains(field.owner + "." + field.name)
                || (field.getOpcode() == Opcodes.GETSTATIC && field.owner.startsWith("java/"))));
  }

  /** Whether an instruction never pushes null. */
  static boolean creates(@Nullable AbstractInsnNode source) {
    return source != null
        && switch (source.getOpcode()) {
          case Opcodes.NEW,
              Opcodes.NEWARRAY,
              Opcodes.ANEWARRAY,
              Opcodes.MULTIANEWARRAY,
              Opcodes.LDC,
              Opcodes.INVOKEDYNAMIC ->
              true;
          default -> source instanceof MethodInsnNode call && matches(SAFE_CALLS, call);
        };
  }

  private static boolean isSynthetic(@Nullable AbstractInsnNode source) {
    return source instanceof FieldInsnNode field && field.name.matches("this\\$.*|\\$.*");
  }

  private static boolean matches(Pattern methods, MethodInsnNode call) {
    return methods.matcher(call.owner + "." + call.name + call.desc).matches();
  }
}
