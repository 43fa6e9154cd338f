package org.farkas.jvm.decisions;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Gives keys of a switch edges of their own, each through a {@code goto} to its former target.
 * Labels that share their code then have separate probes, distances and proofs.
 */
@NullMarked
public final class SeparateCases extends MethodVisitor {
  private final AnalyzerAdapter out;
  private final Iterator<Set<Integer>> keysBySwitch;

  private SeparateCases(AnalyzerAdapter out, List<Set<Integer>> keysBySwitch) {
    super(Opcodes.ASM9, out);
    this.out = out;
    this.keysBySwitch = keysBySwitch.iterator();
  }

  /** The class with the same behaviour, in which these keys of each switch are separate. */
  public static byte[] in(byte[] bytes, Function<AbstractInsnNode, Set<Integer>> keysOf) {
    ClassNode node = new ClassNode();
    new ClassReader(bytes).accept(node, ClassReader.EXPAND_FRAMES);
    List<MethodNode> before = List.copyOf(node.methods);
    node.methods.replaceAll(
        method -> {
          List<Set<Integer>> keys =
              Stream.of(method.instructions.toArray())
                  .filter(
                      it -> it instanceof TableSwitchInsnNode || it instanceof LookupSwitchInsnNode)
                  .map(keysOf)
                  .toList();
          return keys.stream().allMatch(Set::isEmpty)
              ? method
              : MethodRewriting.of(node, method, out -> new SeparateCases(out, keys));
        });
    if (node.methods.equals(before)) {
      return bytes;
    }
    ClassWriter writer = new ClassWriter(0);
    node.accept(writer);
    return writer.toByteArray();
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label fallback, Label... labels) {
    separate(
        IntStream.rangeClosed(min, max).toArray(),
        labels,
        own -> out.visitTableSwitchInsn(min, max, fallback, own));
  }

  @Override
  public void visitLookupSwitchInsn(Label fallback, int[] keys, Label[] labels) {
    separate(keys, labels, own -> out.visitLookupSwitchInsn(fallback, keys, own));
  }

  private void separate(int[] keys, Label[] targets, Consumer<Label[]> writeSwitch) {
    Set<Integer> chosen = keysBySwitch.next();
    Object[] locals = MethodRewriting.types(out.locals);
    Object[] stack = MethodRewriting.types(out.stack);
    Label[] own = new Label[keys.length];
    Arrays.setAll(own, i -> chosen.contains(keys[i]) ? new Label() : targets[i]);
    writeSwitch.accept(own);
    for (int i = 0; i < keys.length; i++) {
      if (chosen.contains(keys[i])) {
        out.visitLabel(own[i]);
        out.visitFrame(Opcodes.F_NEW, locals.length, locals, Math.max(0, stack.length - 1), stack);
        out.visitJumpInsn(Opcodes.GOTO, targets[i]);
      }
    }
  }
}
