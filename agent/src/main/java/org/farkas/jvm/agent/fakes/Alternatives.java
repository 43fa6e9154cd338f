package org.farkas.jvm.agent.fakes;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.AnalyzerAdapter;

/** Inserts a choice between two pieces of bytecode that leave the same types on the stack. */
@NullMarked
public final class Alternatives {
  private Alternatives() {}

  /** The condition is on the stack. Frames are written only through an {@link AnalyzerAdapter}. */
  public static void write(MethodVisitor code, Runnable ifTrue, Runnable ifFalse) {
    Label otherwise = new Label();
    Label end = new Label();
    code.visitJumpInsn(Opcodes.IFEQ, otherwise);
    Runnable before = frame(code);
    ifTrue.run();
    code.visitJumpInsn(Opcodes.GOTO, end);
    code.visitLabel(otherwise);
    before.run();
    ifFalse.run();
    code.visitLabel(end);
    frame(code).run();
    code.visitInsn(Opcodes.NOP); // the next instruction may have a frame of its own
  }

  /** What writes the current frame. */
  private static Runnable frame(MethodVisitor code) {
    if (!(code instanceof AnalyzerAdapter analyzer) || analyzer.locals == null) {
      return () -> {};
    }
    Object[] locals = compact(analyzer.locals);
    Object[] stack = compact(analyzer.stack);
    return () -> code.visitFrame(Opcodes.F_NEW, locals.length, locals, stack.length, stack);
  }

  /** In a frame, a long or double is one entry. */
  public static Object[] compact(List<Object> slots) {
    return IntStream.range(0, slots.size())
        .filter(i -> i == 0 || !List.of(Opcodes.LONG, Opcodes.DOUBLE).contains(slots.get(i - 1)))
        .mapToObj(slots::get)
        .toArray();
  }
}
