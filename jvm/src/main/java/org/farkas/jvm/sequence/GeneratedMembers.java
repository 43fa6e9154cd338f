package org.farkas.jvm.sequence;

import java.lang.reflect.Executable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.jvm.classes.ClassPath;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognises the members that the compiler writes: those of records and enums, and constructors
 * that do nothing. They need no tests of their own.
 */
@NullMarked
public final class GeneratedMembers {
  private final ClassPath classPath;
  private final Map<Class<?>, List<MethodNode>> methods = new HashMap<>();

  GeneratedMembers(ClassPath classPath) {
    this.classPath = classPath;
  }

  public boolean contains(Operation operation) {
    return operation.member() instanceof Executable code && contains(code);
  }

  public boolean contains(Executable code) {
    Class<?> owner = code.getDeclaringClass();
    if (Visibility.isJdk(owner) || classPath.entryOf(owner.getName()).isEmpty()) {
      return false;
    }
    String key = Operation.key(code);
    return methods.computeIfAbsent(owner, _ -> classPath.read(owner.getName()).methods).stream()
        .anyMatch(each -> key.equals(each.name + each.desc) && isGenerated(owner, each));
  }

  private static boolean isGenerated(Class<?> owner, MethodNode method) {
    List<AbstractInsnNode> code =
        Stream.of(method.instructions.toArray()).filter(each -> each.getOpcode() >= 0).toList();
    if (method.name.equals("<init>")) {
      return code.stream().allMatch(each -> isPlainInConstructor(owner, each))
          && (owner.isRecord()
              ? storesInOrder(code)
              : method.desc.equals("()V") || code.size() > 3);
    }
    if (owner.isEnum()) {
      return method.name.equals("values")
          ? method.desc.startsWith("()")
          : method.name.equals("valueOf") && method.desc.startsWith("(Ljava/lang/String;)");
    }
    return owner.isRecord()
        && code.stream()
            .anyMatch(
                each ->
                    (each instanceof InvokeDynamicInsnNode dynamic
                            && dynamic.bsm.getOwner().equals("java/lang/runtime/ObjectMethods"))
                        || (code.size() == 3
                            && each instanceof FieldInsnNode field
                            && field.name.equals(method.name)));
  }

  private static boolean isPlainInConstructor(Class<?> owner, AbstractInsnNode instruction) {
    int opcode = instruction.getOpcode();
    return switch (instruction) {
      case MethodInsnNode call -> call.name.equals("<init>") && call.desc.equals("()V");
      case FieldInsnNode field ->
          opcode == Opcodes.PUTFIELD && (owner.isRecord() || field.name.startsWith("this$"));
      default -> opcode == Opcodes.RETURN || (opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD);
    };
  }

  /** Whether each parameter is loaded once, after the one before it. */
  private static boolean storesInOrder(List<AbstractInsnNode> code) {
    List<Integer> slots =
        code.stream()
            .map(each -> each instanceof VarInsnNode load ? load.var : 0)
            .filter(slot -> slot > 0)
            .toList();
    return slots.equals(slots.stream().distinct().sorted().toList());
  }
}
