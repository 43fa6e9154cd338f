package org.farkas.jvm.decisions;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Adds code to a method, with the stack map frames that new jump targets need. */
@NullMarked
final class Rewriting {
  private Rewriting() {}

  /** A copy of the method, as a visitor writes it that knows the types at each instruction. */
  static MethodNode of(
      ClassNode owner, MethodNode method, Function<AnalyzerAdapter, MethodVisitor> visitor) {
    MethodNode copy =
        new MethodNode(
            method.access,
            method.name,
            method.desc,
            method.signature,
            method.exceptions.toArray(new String[0]));
    method.accept(
        visitor.apply(
            new AnalyzerAdapter(owner.name, method.access, method.name, method.desc, copy)));
    return copy;
  }

  /** A frame lists a wide value once. Class files before Java 6 have no frames. */
  static Object[] types(@Nullable List<Object> slots) {
    List<Object> types = new ArrayList<>();
    for (int i = 0; slots != null && i < slots.size(); i += size(slots.get(i))) {
      types.add(slots.get(i));
    }
    return types.toArray();
  }

  static int size(Object type) {
    return Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1;
  }
}
