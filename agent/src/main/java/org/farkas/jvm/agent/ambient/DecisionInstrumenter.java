package org.farkas.jvm.agent.ambient;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Adds calls of {@link Decisions} to a method, and no branch. */
@NullMarked
public final class DecisionInstrumenter extends MethodVisitor {
  private static final String DECISIONS = "org/farkas/jvm/agent/ambient/Decisions";
  private static final String OBJECTS = "(Ljava/lang/Object;Ljava/lang/Object;)V";
  private static final int EXTRA_STACK = 2;

  /** Calls that compare their operands, besides those that return {@code boolean}. */
  private static final Pattern LOOK_UPS =
      Pattern.compile("get|getOrDefault|indexOf|compare(To)?|binarySearch");

  /** Predicates that the earliest and the latest time decide, and those that compare nothing. */
  private static final Pattern NO_EQUALITY =
      Pattern.compile(
          "is(Before|After|Empty|Blank)|before|after|add|offer|(is(Not)?|has)(Blank|Empty|Text)"
              + "|isNull|nonNull");

  private int site;

  /** The hash of {@code method} tells its decisions from those of other methods. */
  public DecisionInstrumenter(MethodVisitor next, String method) {
    super(Opcodes.ASM9, next);
    this.site = method.hashCode() * 1021;
  }

  private void hook(String name, String descriptor) {
    super.visitMethodInsn(Opcodes.INVOKESTATIC, DECISIONS, name, descriptor, false);
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IFLE) {
      super.visitInsn(Opcodes.DUP);
      super.visitInsn(Opcodes.ICONST_0);
      hook("compared", "(II)V");
    } else if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE) {
      super.visitInsn(Opcodes.DUP2);
      hook("compared", opcode >= Opcodes.IF_ACMPEQ ? OBJECTS : "(II)V");
    }
    super.visitJumpInsn(opcode, label);
    if (opcode != Opcodes.GOTO && opcode != Opcodes.JSR) {
      super.visitLdcInsn(++site);
      hook("passed", "(I)V");
    }
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.LCMP) {
      hook("compare", "(JJ)I");
    } else {
      super.visitInsn(opcode);
    }
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label other, Label... labels) {
    beforeSwitch();
    super.visitTableSwitchInsn(min, max, other, labels);
  }

  @Override
  public void visitLookupSwitchInsn(Label other, int[] keys, Label[] labels) {
    beforeSwitch();
    super.visitLookupSwitchInsn(other, keys, labels);
  }

  private void beforeSwitch() {
    super.visitInsn(Opcodes.DUP);
    super.visitLdcInsn(++site);
    hook("switched", "(II)V");
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean onInterface) {
    if (descriptor.endsWith(")Z")
        ? !NO_EQUALITY.matcher(name).matches()
        : LOOK_UPS.matcher(name).matches()) {
      int references = referencesOnTop(opcode, descriptor);
      if (references > 0) {
        super.visitInsn(references == 1 ? Opcodes.DUP : Opcodes.DUP2);
        super.visitInsn(references == 1 ? Opcodes.ACONST_NULL : Opcodes.NOP);
        hook("compared", OBJECTS);
      }
    }
    super.visitMethodInsn(opcode, owner, name, descriptor, onInterface);
  }

  /** How many of the last operands of a call are references. */
  private static int referencesOnTop(int opcode, String descriptor) {
    Type[] arguments = Type.getArgumentTypes(descriptor);
    int count = 0;
    while (count < arguments.length
        && arguments[arguments.length - 1 - count].getSort() >= Type.ARRAY) {
      count++;
    }
    return count == arguments.length && opcode != Opcodes.INVOKESTATIC ? count + 1 : count;
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    super.visitMaxs(stack + EXTRA_STACK, locals);
  }
}
