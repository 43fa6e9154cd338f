package org.farkas.jvm.classes;

import static org.farkas.jvm.classes.BranchInstrumenter.code;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.farkas.jvm.agent.Faults;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Adds the hooks of {@link Faults} to a class that has JaCoCo's probes. It adds no jump and no
 * variable, so the stack map frames stay valid.
 */
@NullMarked
final class FaultInstrumenter {
  private static final String HOOKS = Type.getInternalName(Faults.class);
  private static final String OBJECT = "Ljava/lang/Object;";

  /** The stack instructions reach under this many slots. */
  private static final int MAX_SLOTS = 2;

  private FaultInstrumenter() {}

  /** Whether an instruction is of a kind that can fail, and no hook of the agent. */
  static boolean isSite(AbstractInsnNode node) {
    return switch (node.getOpcode()) {
      case Opcodes.IDIV, Opcodes.LDIV, Opcodes.IREM, Opcodes.LREM, Opcodes.CHECKCAST -> true;
      case Opcodes.NEWARRAY, Opcodes.ANEWARRAY, Opcodes.MULTIANEWARRAY -> true;
      default ->
          node instanceof MethodInsnNode call
              ? !call.owner.startsWith("org/farkas/jvm/agent/")
              : FaultAnalysis.referencePosition(node) >= 0;
    };
  }

  /**
   * The class with hooks; unchanged if a method would become too large.
   *
   * @param sites by name and descriptor of a method, the edges of each site's faults
   */
  static byte[] instrument(byte[] probed, Map<String, List<Map<Fault, Integer>>> sites) {
    return BranchInstrumenter.withHooks(probed, sites, FaultInstrumenter::addHooks);
  }

  private static void addHooks(MethodNode method, Iterator<Map<Fault, Integer>> faults) {
    // JaCoCo's prologue ends by storing the array of probes.
    int probes = -1;
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (probes < 0) {
        probes = each instanceof VarInsnNode store ? store.var : probes;
      } else if (isSite(each) && !isProbe(each, probes) && faults.hasNext()) {
        faults.next().forEach((fault, edge) -> add(method.instructions, each, fault, edge));
      }
    }
  }

  /** Whether it ends {@code probes[n] = true}, or {@code probes[n + row] = true}. */
  private static boolean isProbe(AbstractInsnNode node, int probes) {
    if (node.getOpcode() != Opcodes.BASTORE) {
      return false;
    }
    AbstractInsnNode index = node.getPrevious().getPrevious();
    AbstractInsnNode number =
        index.getOpcode() == Opcodes.IADD ? index.getPrevious().getPrevious() : index;
    return number.getPrevious() instanceof VarInsnNode load && load.var == probes;
  }

  private static void add(InsnList list, AbstractInsnNode site, Fault fault, int edge) {
    int opcode = site.getOpcode();
    InsnList before =
        switch (fault) {
          case DIVISOR ->
              hook(
                  opcode == Opcodes.LDIV || opcode == Opcodes.LREM
                      ? code(Opcodes.DUP2)
                      : code(Opcodes.DUP, Opcodes.I2L),
                  "divisor",
                  "J",
                  edge);
          case INDEX -> hook(copyIndexed(opcode), "index", OBJECT + "I", edge);
          case SIZE -> hook(code(Opcodes.DUP), "size", "I", edge);
          case CAST -> {
            InsnList test = code(Opcodes.DUP, Opcodes.DUP);
            test.add(new TypeInsnNode(Opcodes.INSTANCEOF, ((TypeInsnNode) site).desc));
            yield hook(test, "cast", OBJECT + "Z", edge);
          }
          case NULL -> hook(copyReference(site), "reference", OBJECT, edge);
          case CALL -> hook(copyReference(site), "enter", OBJECT, edge);
        };
    list.insertBefore(site, before);
    if (fault == Fault.CALL) {
      list.insert(site, hook(code(), "leave", "", edge));
    }
  }

  /** Pushes the array and the index again. */
  private static InsnList copyIndexed(int opcode) {
    if (opcode == Opcodes.LASTORE || opcode == Opcodes.DASTORE) {
      return code(Opcodes.DUP2_X2, Opcodes.POP2, Opcodes.DUP2_X2);
    }
    return FaultAnalysis.isArrayStore(opcode)
        ? code(Opcodes.DUP_X2, Opcodes.POP, Opcodes.DUP2_X1)
        : code(Opcodes.DUP2);
  }

  /** Whether the receiver of a call lies under too many arguments for a hook to see it. */
  static boolean hidesReceiver(AbstractInsnNode site) {
    return site instanceof MethodInsnNode call && argumentSlots(call) > MAX_SLOTS;
  }

  private static int argumentSlots(MethodInsnNode call) {
    return (Type.getArgumentsAndReturnSizes(call.desc) >> 2) - 1;
  }

  /** Pushes the reference that a site dereferences again, or else some other object. */
  private static InsnList copyReference(AbstractInsnNode site) {
    if (FaultAnalysis.referencePosition(site) < 0 || hidesReceiver(site)) {
      InsnList other = code();
      other.add(new LdcInsnNode(""));
      return other;
    }
    if (FaultAnalysis.isArrayAccess(site.getOpcode())) {
      InsnList array = copyIndexed(site.getOpcode());
      array.add(code(Opcodes.POP));
      return array;
    }
    int slots =
        site instanceof MethodInsnNode call
            ? argumentSlots(call)
            : site.getOpcode() == Opcodes.PUTFIELD
                ? Type.getType(((FieldInsnNode) site).desc).getSize()
                : 0;
    return switch (slots) {
      case 0 -> code(Opcodes.DUP);
      case 1 -> code(Opcodes.DUP2, Opcodes.POP);
      default -> code(Opcodes.DUP2_X1, Opcodes.POP2, Opcodes.DUP_X2);
    };
  }

  private static InsnList hook(InsnList code, String name, String operands, int edge) {
    code.add(new LdcInsnNode(edge));
    code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, "(" + operands + "I)V"));
    return code;
  }
}
