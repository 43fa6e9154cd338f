package org.farkas.jvm.decisions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jacoco.core.internal.instr.InstrSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.ClassNode;

/**
 * The probes for the entries and rows of one class. They follow JaCoCo's in its array. A local
 * variable sums up the index of a row, so recursion, threads and exceptions cannot mix two
 * evaluations.
 */
@NullMarked
public final class RowProbes {
  private static final int EXTRA_STACK = 4;

  private final Map<String, List<Integer>> sites;
  private final Map<String, List<Probed>> decisions = new HashMap<>();
  private final Map<String, Integer> entries = new HashMap<>();
  private int count;

  private record Probed(DecisionPaths paths, int firstProbe) {}

  /**
   * Starts without probes of its own.
   *
   * @param count of JaCoCo's probes
   * @param sites by method, for each jump its first edge above its opcode, and any number for a
   *     switch
   */
  public RowProbes(int count, Map<String, List<Integer>> sites) {
    this.count = count;
    this.sites = sites;
  }

  /** Of all probes. */
  public int count() {
    return count;
  }

  /** Returns the probe of its first row. */
  public int add(String method, DecisionPaths paths) {
    decisions.computeIfAbsent(method, _ -> new ArrayList<>()).add(new Probed(paths, count));
    count += paths.count();
    return count - paths.count();
  }

  public int addEntry(String method) {
    return entries.computeIfAbsent(method, _ -> count++);
  }

  /**
   * Instruments a class that has JaCoCo's probes. The branches keep their number and order.
   *
   * @throws IndexOutOfBoundsException if a method becomes too large
   */
  public byte[] addTo(byte[] probed) {
    if (entries.isEmpty() && decisions.isEmpty()) {
      return probed;
    }
    ClassNode node = new ClassNode();
    new ClassReader(probed).accept(node, ClassReader.EXPAND_FRAMES);
    node.methods.replaceAll(
        method -> {
          String key = method.name + method.desc;
          if (!entries.containsKey(key) && !decisions.containsKey(key)) {
            return method;
          }
          return MethodRewriting.of(node, method, out -> new Inserter(out, key, method.maxLocals));
        });
    ClassWriter writer = new ClassWriter(0);
    node.accept(writer);
    return writer.toByteArray();
  }

  private final class Inserter extends MethodVisitor {
    private final AnalyzerAdapter out;
    private final List<Probed> own;
    private final Iterator<Integer> site;
    private final @Nullable Integer entry;
    private final int firstLocal;

    /** The variable with the probes, which JaCoCo assigns first. */
    private int array = -1;

    Inserter(AnalyzerAdapter out, String method, int firstLocal) {
      super(Opcodes.ASM9, out);
      this.out = out;
      this.own = decisions.getOrDefault(method, List.of());
      this.site = sites.getOrDefault(method, List.of()).iterator();
      this.entry = entries.get(method);
      this.firstLocal = firstLocal;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
      out.visitVarInsn(opcode, variable);
      if (array < 0 && opcode == Opcodes.ASTORE) {
        array = variable;
        IntStream.range(0, own.size()).forEach(i -> assign(firstLocal + i, 0));
        if (entry != null) {
          hit(entry, OptionalInt.empty());
        }
      }
    }

    @Override
    public void visitFrame(
        int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
      List<Object> all = new ArrayList<>(Arrays.asList(locals).subList(0, localCount));
      int used = all.stream().mapToInt(RowProbes::size).sum();
      all.addAll(Collections.nCopies(firstLocal - used, Opcodes.TOP));
      all.addAll(Collections.nCopies(own.size(), Opcodes.INTEGER));
      out.visitFrame(type, all.size(), all.toArray(), stackCount, stack);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
      int original = opcode == Opcodes.GOTO ? -1 : site.next();
      int edge = original >> Byte.SIZE;
      if (own.stream()
              .noneMatch(
                  it ->
                      it.paths.steps().containsKey(edge) || it.paths.steps().containsKey(edge + 1))
          || original < 0) {
        out.visitJumpInsn(opcode, target);
        return;
      }
      int inverted = opcode == (original & 0xff) ? 0 : 1;
      Label next = new Label();
      out.visitJumpInsn(opcode >= Opcodes.IFNULL ? opcode ^ 1 : ((opcode + 1) ^ 1) - 1, next);
      Object[] locals = MethodRewriting.types(out.locals);
      Object[] stack = MethodRewriting.types(out.stack);
      take(edge + 1 - inverted);
      out.visitJumpInsn(Opcodes.GOTO, target);
      out.visitLabel(next);
      out.visitFrame(Opcodes.F_NEW, locals.length, locals, stack.length, stack);
      out.visitInsn(Opcodes.NOP); // another frame may follow
      take(edge + inverted);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label fallback, Label... labels) {
      site.next();
      out.visitTableSwitchInsn(min, max, fallback, labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label fallback, int[] keys, Label[] labels) {
      site.next();
      out.visitLookupSwitchInsn(fallback, keys, labels);
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      out.visitMaxs(stack + EXTRA_STACK, locals + own.size());
    }

    private void take(int edge) {
      for (int i = 0; i < own.size(); i++) {
        DecisionPaths.Step step = own.get(i).paths.steps().get(edge);
        if (step == null) {
          continue;
        }
        if (step.last()) {
          hit(
              own.get(i).firstProbe + step.increment(),
              step.first() ? OptionalInt.empty() : OptionalInt.of(firstLocal + i));
        } else if (step.first()) {
          assign(firstLocal + i, step.increment());
        } else {
          out.visitIincInsn(firstLocal + i, step.increment());
        }
      }
    }

    private void assign(int variable, int value) {
      InstrSupport.push(out, value);
      out.visitVarInsn(Opcodes.ISTORE, variable);
    }

    private void hit(int probe, OptionalInt plusVariable) {
      out.visitVarInsn(Opcodes.ALOAD, array);
      InstrSupport.push(out, probe);
      if (plusVariable.isPresent()) {
        out.visitVarInsn(Opcodes.ILOAD, plusVariable.getAsInt());
        out.visitInsn(Opcodes.IADD);
      }
      out.visitInsn(Opcodes.ICONST_1);
      out.visitInsn(Opcodes.BASTORE);
    }
  }

  private static int size(Object type) {
    return Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1;
  }
}
