package org.farkas.jvm.classes;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.agent.Distances;
import org.farkas.jvm.agent.ObjectDistance;
import org.farkas.jvm.agent.Probes;
import org.farkas.jvm.decisions.RowProbes;
import org.jacoco.core.instr.Instrumenter;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Adds JaCoCo's probes to a class, and then the hooks of {@link Distances}. */
@NullMarked
final class BranchInstrumenter {
  private static final String OBJECTS = "Ljava/lang/Object;Ljava/lang/Object;";
  private static final int EXTRA_STACK = 3;

  private BranchInstrumenter() {}

  static byte[] withProbes(String name, byte[] bytes, RowProbes rows) {
    try {
      return rows.addTo(
          new Instrumenter(
                  (_, className, _, code) -> {
                    code.visitLdcInsn(className);
                    code.visitLdcInsn(rows.count());
                    code.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(Probes.class),
                        "of",
                        "(Ljava/lang/String;I)[Z",
                        false);
                    return 2;
                  })
              .instrument(bytes, name));
    } catch (IOException | IndexOutOfBoundsException e) {
      throw DiagnosticException.user(
          "class-damaged",
          "JaCoCo cannot instrument %s: %s"
              .formatted(name, Objects.requireNonNullElse(e.getCause(), e).getMessage()),
          "give the class as the compiler wrote it; split a method that is too large");
    }
  }

  /**
   * JaCoCo inverts some jumps, but keeps the number and order of the branch instructions.
   *
   * @param sites by name and descriptor of a method, the hooks' argument for each of those
   */
  static byte[] withDistances(byte[] probed, Map<String, List<Integer>> sites) {
    return withHooks(probed, sites, BranchInstrumenter::addDistances);
  }

  private static void addDistances(MethodNode method, Iterator<Integer> site) {
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (ProbeFlow.isBranch(each) && site.hasNext()) {
        branch(method.instructions, each, site.next());
      } else if (each instanceof MethodInsnNode call && operands(call) > 0) {
        InsnList code =
            operands(call) == 2 ? code(Opcodes.DUP2) : code(Opcodes.DUP, Opcodes.ACONST_NULL);
        method.instructions.insertBefore(
            call, hook(code, call.name, "before", "(" + OBJECTS + "Ljava/lang/String;)V"));
      }
    }
  }

  /**
   * The class with hooks in each method; unchanged if a method would become too large.
   *
   * @param sites by name and descriptor of a method, what {@code hooks} gets for it
   */
  static <T> byte[] withHooks(
      byte[] probed, Map<String, List<T>> sites, BiConsumer<MethodNode, Iterator<T>> hooks) {
    ClassNode node = new ClassNode();
    new ClassReader(probed).accept(node, 0);
    for (MethodNode method : node.methods) {
      hooks.accept(method, sites.getOrDefault(method.name + method.desc, List.of()).iterator());
      method.maxStack += EXTRA_STACK;
    }
    try {
      ClassWriter writer = new ClassWriter(0);
      node.accept(writer);
      return writer.toByteArray();
    } catch (IndexOutOfBoundsException _) {
      return probed;
    }
  }

  /** The number of operands of a call that {@link ObjectDistance} knows; 0 for other calls. */
  private static int operands(MethodInsnNode call) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    int count = arguments.length + (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
    boolean known =
        ObjectDistance.METHODS.contains(call.name)
            && count == (call.name.equals("isEmpty") ? 1 : 2)
            && Stream.of(arguments).allMatch(each -> each.getSort() >= Type.ARRAY);
    return known ? count : 0;
  }

  private static void branch(InsnList list, AbstractInsnNode branch, int site) {
    AbstractInsnNode before = branch.getPrevious();
    int opcode = branch.getOpcode();
    if (!(branch instanceof JumpInsnNode)) {
      list.insertBefore(branch, hook(code(Opcodes.DUP), site, "choice", "(II)V"));
    } else if (opcode >= Opcodes.IFNULL) {
      list.insertBefore(
          branch,
          hook(code(Opcodes.DUP, Opcodes.ACONST_NULL), site, "references", "(" + OBJECTS + "I)V"));
    } else if (opcode >= Opcodes.IF_ACMPEQ) {
      list.insertBefore(
          branch, hook(code(Opcodes.DUP2), site, "references", "(" + OBJECTS + "I)V"));
    } else if (opcode >= Opcodes.IF_ICMPEQ) {
      list.insertBefore(branch, hook(code(Opcodes.DUP2), site, "ints", "(III)V"));
    } else if (before.getOpcode() >= Opcodes.LCMP && before.getOpcode() <= Opcodes.DCMPG) {
      list.insertBefore(before, wideComparison(before.getOpcode(), site));
      list.remove(before);
    } else if (before instanceof MethodInsnNode call
        && operands(call) > 0
        && call.desc.endsWith("Z")) {
      list.insertBefore(branch, hook(code(Opcodes.DUP), site, "result", "(II)V"));
    } else {
      list.insertBefore(branch, hook(code(Opcodes.DUP, Opcodes.ICONST_0), site, "ints", "(III)V"));
    }
  }

  private static InsnList wideComparison(int opcode, int site) {
    InsnList unordered =
        code(
            opcode == Opcodes.FCMPL || opcode == Opcodes.DCMPL
                ? Opcodes.ICONST_M1
                : Opcodes.ICONST_1);
    return switch (opcode) {
      case Opcodes.LCMP -> hook(code(), site, "longs", "(JJI)I");
      case Opcodes.FCMPL, Opcodes.FCMPG -> hook(unordered, site, "floats", "(FFII)I");
      default -> hook(unordered, site, "doubles", "(DDII)I");
    };
  }

  static InsnList code(int... opcodes) {
    InsnList code = new InsnList();
    IntStream.of(opcodes).forEach(each -> code.add(new InsnNode(each)));
    return code;
  }

  private static InsnList hook(InsnList code, Object constant, String name, String descriptor) {
    code.add(new LdcInsnNode(constant));
    code.add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC, Type.getInternalName(Distances.class), name, descriptor));
    return code;
  }
}
