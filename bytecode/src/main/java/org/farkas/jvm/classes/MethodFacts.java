package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** What the static analyses know of one method of the classes under test. */
@NullMarked
public final class MethodFacts {
  private final String owner;
  private final MethodCode code;
  private final MethodNode node;
  private final Expressions expressions;
  private final ProbeFlow flow;
  private final boolean onlyMoves;
  private final List<Object> constants = new ArrayList<>();
  private final SequencedSet<String> types = new LinkedHashSet<>();
  private final SequencedSet<Call> calls = new LinkedHashSet<>();
  private final Set<String> assigned = new HashSet<>();
  private final Set<String> modified = new HashSet<>();
  private final Set<String> read = new HashSet<>();
  private final SortedSet<Integer> lines = new TreeSet<>();

  /** A method that is called, or referred to by a lambda. */
  public record Call(String owner, String name, String descriptor) {}

  MethodFacts(String owner, MethodCode code, Expressions expressions, ProbeFlow flow) {
    this.expressions = expressions;
    this.flow = flow;
    this.owner = owner;
    this.code = code;
    this.node = code.node();
    this.onlyMoves = Stream.of(node.instructions.toArray()).allMatch(MethodFacts::isMove);
    for (AbstractInsnNode each : node.instructions) {
      switch (each) {
        case LineNumberNode line -> lines.add(line.line);
        case LookupSwitchInsnNode choice -> constants.addAll(choice.keys);
        case TableSwitchInsnNode choice ->
            IntStream.rangeClosed(choice.min, choice.max)
                .filter(key -> !choice.labels.get(key - choice.min).equals(choice.dflt))
                .forEach(constants::add);
        case TypeInsnNode type
            when type.getOpcode() != Opcodes.NEW && type.getOpcode() != Opcodes.ANEWARRAY ->
            constant(Type.getObjectType(type.desc));
        case FieldInsnNode field -> field(field);
        case MethodInsnNode call -> {
          calls.add(new Call(call.owner.replace('/', '.'), call.name, call.desc));
          expressions.receiverField(call).ifPresent(modified::add);
        }
        case InvokeDynamicInsnNode dynamic when !dynamic.name.startsWith("makeConcat") ->
            Stream.of(dynamic.bsmArgs).forEach(this::constant);
        case InsnNode store
            when store.getOpcode() >= Opcodes.IASTORE && store.getOpcode() <= Opcodes.SASTORE ->
            expressions.receiverField(store).ifPresent(modified::add);
        default -> MethodCode.constant(each).ifPresent(this::constant);
      }
    }
  }

  private void field(FieldInsnNode field) {
    if (field.getOpcode() == Opcodes.PUTFIELD || field.getOpcode() == Opcodes.PUTSTATIC) {
      assigned.add(field.name);
      modified.add(field.name);
    } else {
      read.add(field.name);
    }
  }

  private void constant(Object value) {
    if (value instanceof Handle method) {
      calls.add(new Call(method.getOwner().replace('/', '.'), method.getName(), method.getDesc()));
    } else if (value instanceof Type type && type.getSort() != Type.METHOD) {
      types.add(type.getInternalName().replace('/', '.'));
    } else if (value instanceof String || value instanceof Number) {
      constants.add(value);
    }
  }

  /** The binary name of its class. */
  public String owner() {
    return owner;
  }

  public MethodCode code() {
    return code;
  }

  public Expressions expressions() {
    return expressions;
  }

  /** Whether JaCoCo counts an instruction; it ignores much of what the compiler generates. */
  public boolean counts(AbstractInsnNode instruction) {
    return flow.counts(instruction);
  }

  /** An instruction, and its duplicates in the other copies of a {@code finally} block. */
  public Stream<AbstractInsnNode> copies(AbstractInsnNode instruction) {
    return flow.copies(instruction, 0).map(ProbeFlow.Edge::from).distinct();
  }

  public String name() {
    return node.name;
  }

  public String descriptor() {
    return node.desc;
  }

  /** Its key in a {@link MethodGraph}. */
  public String key() {
    return owner.replace('.', '/') + "." + name() + descriptor();
  }

  /** Its name in results, such as {@code Account.Entry.add(String, int)}. */
  public String title() {
    return title(owner, node);
  }

  static String title(String owner, MethodNode node) {
    String type = owner.substring(owner.lastIndexOf('.') + 1).replaceAll("\\$(?=\\D)", ".");
    return Stream.of(Type.getArgumentTypes(node.desc))
        .map(each -> Expressions.simpleName(each.getClassName()))
        .collect(
            Collectors.joining(
                ", ", type + (node.name.equals("<init>") ? "" : "." + node.name) + "(", ")"));
  }

  /** Its strings and numbers, once for each occurrence. */
  public List<Object> constants() {
    return constants;
  }

  /** The classes that it casts to, tests for or names as a literal. */
  public Set<String> types() {
    return types;
  }

  public Set<Call> calls() {
    return calls;
  }

  /** The names of the fields that it assigns. */
  public Set<String> assigned() {
    return assigned;
  }

  /** The names of the fields that it assigns, calls a method on or stores an element in. */
  public Set<String> modified() {
    return modified;
  }

  public Set<String> read() {
    return read;
  }

  /** Whether it is a plain getter, setter or constructor. */
  public boolean onlyMovesFields() {
    return onlyMoves && (name().equals("<init>") || read.size() + modified.size() > 0);
  }

  private static boolean isMove(AbstractInsnNode it) {
    return it.getOpcode() < 0
        || it instanceof VarInsnNode
        || it.getOpcode() == Opcodes.GETFIELD
        || it.getOpcode() == Opcodes.PUTFIELD
        || (it.getOpcode() >= Opcodes.IRETURN && it.getOpcode() <= Opcodes.RETURN)
        || (it instanceof MethodInsnNode call && call.name.equals("<init>"));
  }

  /** Its source lines; none without debug information. */
  public SortedSet<Integer> lines() {
    return lines;
  }
}
