package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Replaces the calls of small private methods by their code, so that extracting such a method
 * changes no caller. The result is only compared, and never run.
 */
@NullMarked
final class PrivateCalls {
  private static final int MAX_INSTRUCTIONS = 200;
  private static final int MAX_CALLS = 30;

  private final ClassNode type;
  private final MethodNode caller;

  /** By name and descriptor, as they were before any call was replaced. */
  private final Map<String, MethodNode> callees;

  private PrivateCalls(ClassNode type, MethodNode caller, Map<String, MethodNode> callees) {
    this.type = type;
    this.caller = caller;
    this.callees = callees;
  }

  /** A copy of a class without such calls. */
  static ClassNode inlined(ClassNode original) {
    Map<String, MethodNode> callees = new HashMap<>();
    original.methods.stream()
        .filter(it -> isSmall(it, original.name))
        .forEach(it -> callees.put(it.name + it.desc, it));
    ClassNode type = new ClassNode();
    original.accept(type);
    for (MethodNode each : type.methods) {
      PrivateCalls calls = new PrivateCalls(type, each, callees);
      int inlined = 0;
      while (inlined < MAX_CALLS && calls.inlineNext()) {
        inlined++;
      }
      new PlainJumps(each).simplify();
      BlockOrder.normalise(each);
    }
    return type;
  }

  private static boolean isSmall(MethodNode method, String owner) {
    int kind = Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_NATIVE;
    return (method.access & kind) == Opcodes.ACC_PRIVATE
        && !method.name.startsWith("<")
        && method.tryCatchBlocks.isEmpty()
        && ClassDeclarations.annotations(method.visibleAnnotations).isEmpty()
        && method.instructions.size() <= MAX_INSTRUCTIONS
        && Stream.of(method.instructions.toArray())
            .noneMatch(
                it ->
                    it instanceof MethodInsnNode call
                        && call.owner.equals(owner)
                        && call.name.equals(method.name)
                        && call.desc.equals(method.desc));
  }

  private Optional<MethodNode> callee(AbstractInsnNode node) {
    return node instanceof MethodInsnNode call && call.owner.equals(type.name)
        ? Optional.ofNullable(callees.get(call.name + call.desc))
        : Optional.empty();
  }

  private boolean inlineNext() {
    AbstractInsnNode[] code = caller.instructions.toArray();
    if (Stream.of(code).allMatch(it -> callee(it).isEmpty())) {
      return false;
    }
    Frame<SourceValue>[] frames;
    try {
      frames = new Analyzer<>(new SourceInterpreter()).analyze(type.name, caller);
    } catch (AnalyzerException _) {
      return false;
    }
    for (int i = 0; i < code.length; i++) {
      if (frames[i] != null && callee(code[i]).isPresent() && inline(code[i], frames[i])) {
        return true;
      }
    }
    return false;
  }

  private boolean inline(AbstractInsnNode call, Frame<SourceValue> frame) {
    MethodNode callee = callee(call).orElseThrow();
    List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(callee.desc)));
    boolean hasReceiver = (callee.access & Opcodes.ACC_STATIC) == 0;
    if (hasReceiver) {
      parameters.addFirst(Type.getObjectType(type.name));
    }
    List<Optional<AbstractInsnNode>> sources =
        IntStream.range(0, parameters.size())
            .mapToObj(
                i -> repeatable(frame.getStack(frame.getStackSize() - parameters.size() + i), call))
            .toList();
    // A call on another object also checks that for null.
    if (hasReceiver
        && ((caller.access & Opcodes.ACC_STATIC) != 0
            || isAssigned(caller.instructions.getFirst(), null, 0)
            || !(sources.getFirst().orElse(null) instanceof VarInsnNode load && load.var == 0))) {
      return false;
    }
    InsnList code = new InsnList();
    Map<Integer, AbstractInsnNode> arguments = new HashMap<>();
    for (int i = 0, slot = 0; i < parameters.size(); slot += parameters.get(i++).getSize()) {
      if (sources.get(i).isPresent() && !isAssigned(callee.instructions.getFirst(), null, slot)) {
        arguments.put(slot, sources.get(i).orElseThrow());
      } else {
        code.insert(
            new VarInsnNode(parameters.get(i).getOpcode(Opcodes.ISTORE), caller.maxLocals + slot));
      }
    }
    code.add(body(callee, arguments));
    arguments.values().forEach(caller.instructions::remove);
    caller.instructions.insert(call, code);
    caller.instructions.remove(call);
    caller.maxLocals += callee.maxLocals;
    caller.maxStack += callee.maxStack;
    return true;
  }

  /** The constant or variable that an argument is, if it still has that value at the call. */
  private static Optional<AbstractInsnNode> repeatable(SourceValue value, AbstractInsnNode call) {
    return value.insns.stream()
        .findFirst()
        .filter(_ -> value.insns.size() == 1)
        .filter(
            it ->
                it instanceof VarInsnNode load
                    ? !isAssigned(load, call, load.var)
                    : (it.getOpcode() >= Opcodes.ACONST_NULL && it.getOpcode() <= Opcodes.SIPUSH)
                        || (it instanceof LdcInsnNode constant
                            && (constant.cst instanceof Number || constant.cst instanceof String)))
        .filter(it -> !shufflesStack(it, call));
  }

  /** Instructions such as {@code dup} would use the value, or move others across it. */
  private static boolean shufflesStack(AbstractInsnNode from, AbstractInsnNode to) {
    return between(from, to)
        .anyMatch(
            it ->
                it.getOpcode() >= Opcodes.DUP
                    && it.getOpcode() <= Opcodes.SWAP
                    && !(it.getOpcode() == Opcodes.DUP
                        && it.getPrevious().getOpcode() == Opcodes.NEW));
  }

  private static Stream<AbstractInsnNode> between(
      AbstractInsnNode from, @Nullable AbstractInsnNode to) {
    return Stream.iterate(from, it -> it != null && !it.equals(to), AbstractInsnNode::getNext);
  }

  private static boolean isAssigned(
      AbstractInsnNode from, @Nullable AbstractInsnNode to, int slot) {
    return between(from, to)
        .anyMatch(
            it ->
                (it instanceof IincInsnNode step && step.var == slot)
                    || (it instanceof VarInsnNode store
                        && store.var == slot
                        && store.getOpcode() >= Opcodes.ISTORE));
  }

  private InsnList body(MethodNode callee, Map<Integer, AbstractInsnNode> arguments) {
    Map<LabelNode, LabelNode> labels = new HashMap<>();
    for (AbstractInsnNode each : callee.instructions) {
      if (each instanceof LabelNode label) {
        labels.put(label, new LabelNode());
      }
    }
    InsnList code = new InsnList();
    LabelNode end = new LabelNode();
    for (AbstractInsnNode each : callee.instructions) {
      switch (each) {
        case FrameNode _, LineNumberNode _ -> {}
        case VarInsnNode it when arguments.containsKey(it.var) ->
            code.add(Objects.requireNonNull(arguments.get(it.var)).clone(labels));
        case VarInsnNode it -> code.add(new VarInsnNode(it.getOpcode(), caller.maxLocals + it.var));
        case IincInsnNode it -> code.add(new IincInsnNode(caller.maxLocals + it.var, it.incr));
        default ->
            code.add(
                PlainJumps.returns(each)
                    ? new JumpInsnNode(Opcodes.GOTO, end)
                    : each.clone(labels));
      }
    }
    code.add(end);
    return code;
  }
}
