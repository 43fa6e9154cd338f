package org.farkas.jvm.decisions;

import java.util.List;
import java.util.function.Function;
import org.farkas.jvm.agent.fakes.Alternatives;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Adds code to a method, with the stack map frames that new jump targets need. */
@NullMarked
final class MethodRewriting {
  private MethodRewriting() {}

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

  /** The entries of a frame. Class files before Java 6 have no frames. */
  static Object[] types(@Nullable List<Object> slots) {
    return Alternatives.compact(slots == null ? List.of() : slots);
  }
}
