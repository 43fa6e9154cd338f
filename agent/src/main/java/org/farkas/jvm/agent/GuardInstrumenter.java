package org.farkas.jvm.agent;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.jvm.agent.ambient.DecisionInstrumenter;
import org.farkas.jvm.agent.ambient.Decisions;
import org.farkas.jvm.agent.inputs.Futures;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * Adds calls of {@link Guards} to a method. It adds no branch, so the stack map frames stay valid.
 */
@NullMarked
final class GuardInstrumenter extends MethodVisitor {
  private static final String GUARDS = "org/farkas/jvm/agent/Guards";
  private static final String FILE_GUARD = "org/farkas/jvm/agent/FileGuard";
  private static final String STATIC_STATE = "org/farkas/jvm/agent/StaticState";
  private static final String RUN_THREADS = "org/farkas/jvm/agent/RunThreads";
  private static final String FUTURES = "org/farkas/jvm/agent/inputs/Futures";
  private static final String FAULTS = "org/farkas/jvm/agent/Faults";
  private static final String AMBIENT_READS = "org/farkas/jvm/agent/ambient/AmbientReads";
  private static final int EXTRA_STACK = 3;
  private static final Pattern SETTING =
      Pattern.compile("(set|register|add|init|configure|install|enable|disable).*");

  private final String className;
  private final boolean own;
  private final boolean initialiser;
  private final Set<Label> passed = new HashSet<>();

  /**
   * The pools that are allocated, but not yet constructed; a subclass calls their constructor too.
   */
  private int newPools;

  /** Whether the last instruction loaded a local; a {@code throw} after it is a rethrow. */
  private boolean afterLoad;

  /** The same before the last load, which may be the start of a probe of JaCoCo. */
  private boolean beforeProbe;

  private GuardInstrumenter(MethodVisitor next, String className, boolean own, String name) {
    super(Opcodes.ASM9, next);
    this.className = className;
    this.own = own;
    initialiser = name.equals("<clinit>");
  }

  /**
   * The class with guards; unchanged if a method would become too large.
   *
   * @param own whether it belongs to the project, whose static state is watched more closely
   * @param decisions whether to add the hooks of {@link Decisions} too
   */
  static byte[] instrument(byte[] bytes, boolean own, boolean decisions) {
    try {
      ClassReader reader = new ClassReader(bytes);
      ClassWriter writer = new ClassWriter(reader, 0);
      reader.accept(
          new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
              MethodVisitor next =
                  super.visitMethod(access, name, descriptor, signature, exceptions);
              if (name.startsWith("$jacoco")) {
                return next;
              }
              String owner = reader.getClassName();
              return new GuardInstrumenter(
                  decisions ? new DecisionInstrumenter(next, owner + name + descriptor) : next,
                  owner,
                  own,
                  name);
            }
          },
          0);
      return writer.toByteArray();
    } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
      return decisions ? instrument(bytes, own, false) : bytes;
    }
  }

  private void guard(String name, String descriptor) {
    super.visitMethodInsn(Opcodes.INVOKESTATIC, GUARDS, name, descriptor, false);
  }

  private void refuse(String owner, String name, String descriptor) {
    ForbiddenCalls.reason(owner, name, descriptor)
        .ifPresent(
            reason -> {
              super.visitLdcInsn(reason);
              guard("forbidden", "(Ljava/lang/String;)V");
            });
  }

  private void checkFiles(String method, List<Type> operands) {
    GeneratorAdapter code = new GeneratorAdapter(mv, Opcodes.ACC_STATIC, "", "()V");
    for (Type each : operands.reversed()) {
      code.valueOf(each);
      code.visitMethodInsn(
          Opcodes.INVOKESTATIC, FILE_GUARD, "hold", "(Ljava/lang/Object;)V", false);
    }
    code.push(method);
    code.visitMethodInsn(Opcodes.INVOKESTATIC, FILE_GUARD, "check", "(Ljava/lang/String;)V", false);
    for (Type each : operands) {
      code.visitMethodInsn(Opcodes.INVOKESTATIC, FILE_GUARD, "next", "()Ljava/lang/Object;", false);
      code.unbox(each);
    }
  }

  @Override
  public void visitLineNumber(int line, Label start) {
    super.visitLineNumber(OtherMachine.shifted(line), start);
  }

  @Override
  public void visitCode() {
    super.visitCode();
    if (initialiser && own) {
      super.visitMethodInsn(Opcodes.INVOKESTATIC, STATIC_STATE, "beforeInitialiser", "()V", false);
    }
    guard("tick", "()V");
  }

  @Override
  public void visitLabel(Label label) {
    passed.add(label);
    super.visitLabel(label);
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    if (passed.contains(label)) {
      guard("tick", "()V");
    }
    super.visitJumpInsn(opcode, label);
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    beforeProbe = afterLoad;
    afterLoad = opcode == Opcodes.ALOAD;
    super.visitVarInsn(opcode, variable);
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.ATHROW && !afterLoad) {
      super.visitInsn(Opcodes.DUP);
      guard("thrown", "(Ljava/lang/Throwable;)V");
    } else if (opcode == Opcodes.BASTORE) {
      afterLoad = beforeProbe;
    } else if (opcode == Opcodes.RETURN && initialiser) {
      super.visitLdcInsn(className.replace('/', '.'));
      guard("initialised", "(Ljava/lang/String;)V");
      if (own) {
        tellStaticState("afterInitialiser", className);
      }
    }
    super.visitInsn(opcode);
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    checkLength(opcode == Opcodes.NEWARRAY);
    super.visitIntInsn(opcode, operand);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    checkLength(opcode == Opcodes.ANEWARRAY);
    newPools += own && opcode == Opcodes.NEW && RunThreads.isPool(type) ? 1 : 0;
    super.visitTypeInsn(opcode, type);
  }

  private void checkLength(boolean newArray) {
    if (newArray) {
      super.visitInsn(Opcodes.DUP);
      guard("allocate", "(I)V");
    }
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    boolean watched = !initialiser && !name.contains("$") && !owner.startsWith("java/");
    if (watched && opcode == Opcodes.PUTSTATIC) {
      tellStaticState("access", owner + "#" + name);
    }
    super.visitFieldInsn(opcode, owner, name, descriptor);
    boolean mayBeMutable = descriptor.length() > 1 && !descriptor.equals("Ljava/lang/String;");
    if (watched && opcode == Opcodes.GETSTATIC && own && mayBeMutable) {
      tellStaticState("access", owner + "#" + name);
    }
  }

  private void tellStaticState(String method, String internalName) {
    super.visitLdcInsn(internalName.replace('/', '.'));
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC, STATIC_STATE, method, "(Ljava/lang/String;)V", false);
  }

  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Handle method) {
        refuse(method.getOwner(), method.getName(), method.getDesc());
        if (isClock(method.getOwner(), method.getName())) {
          arguments[i] = new Handle(method.getTag(), AMBIENT_READS, method.getName(), "()J", false);
        }
      }
    }
    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean onInterface) {
    afterLoad &= owner.equals(FAULTS) && name.matches("cast|reference");
    boolean receiver = opcode != Opcodes.INVOKESTATIC && !name.equals("<init>");
    if (owner.startsWith("java")) {
      List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(descriptor)));
      if (receiver) {
        operands.addFirst(Type.getObjectType(opcode == Opcodes.INVOKESPECIAL ? className : owner));
      }
      refuse(owner, name, descriptor);
      if (ForbiddenCalls.usesFiles(owner, name, descriptor) && !operands.isEmpty()) {
        checkFiles(name, operands);
      }
      Futures.pendingAfter(owner, name)
          .filter(_ -> own && !initialiser)
          .ifPresent(this::setPending);
    } else if (own
        && opcode == Opcodes.INVOKESTATIC
        && SETTING.matcher(name).matches()
        && descriptor.endsWith(")V")
        && !descriptor.startsWith("(Ljava/lang/Object;")) {
      super.visitLdcInsn(owner.replace('/', '.'));
      guard("configures", "(Ljava/lang/String;)V");
    }
    if (own
        && opcode == Opcodes.INVOKEVIRTUAL
        && name.equals("start")
        && descriptor.equals("()V")) {
      super.visitInsn(Opcodes.DUP);
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC, RUN_THREADS, "starts", "(Ljava/lang/Object;)V", false);
    }
    super.visitMethodInsn(
        opcode, isClock(owner, name) ? AMBIENT_READS : owner, name, descriptor, onInterface);
    if (owner.equals("java/lang/management/ManagementFactory")
        && name.matches("get(Memory|Garbage)\\w+MXBeans")) {
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          AMBIENT_READS,
          "memoryBeans",
          descriptor.replace("()", "(Ljava/util/List;)"),
          false);
    }
    if (owner.startsWith("javax/management/MBeanServer") && name.matches("query(Names|MBeans)")) {
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          AMBIENT_READS,
          "queriedBeans",
          "(Ljava/util/Set;)Ljava/util/Set;",
          false);
    }
    boolean pool = newPools > 0 && name.equals("<init>") && RunThreads.isPool(owner);
    if (pool || (own && RunThreads.isFactory(owner, name, descriptor))) {
      newPools -= pool ? 1 : 0;
      super.visitInsn(Opcodes.DUP);
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          RUN_THREADS,
          "created",
          "(Ljava/util/concurrent/ExecutorService;)V",
          false);
    }
    if (name.equals("assertThrows") && descriptor.endsWith(")Ljava/lang/Throwable;")) {
      super.visitInsn(Opcodes.DUP);
      guard("expected", "(Ljava/lang/Throwable;)V");
    }
  }

  private void setPending(boolean pending) {
    super.visitInsn(pending ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
    super.visitMethodInsn(Opcodes.INVOKESTATIC, FUTURES, "setPending", "(Z)V", false);
  }

  /** The native methods, which a patch of the JDK cannot change. */
  private static boolean isClock(String owner, String name) {
    return owner.equals("java/lang/System")
        && (name.equals("currentTimeMillis") || name.equals("nanoTime"));
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    super.visitMaxs(stack + EXTRA_STACK, locals);
  }
}
