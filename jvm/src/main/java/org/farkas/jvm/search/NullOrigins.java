package org.farkas.jvm.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.NullCause;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Tells a null that the code under test produces from one that a test has left in a field or
 * passed. The JVM's message names the expression that was null, and the bytecode shows its origin.
 */
@NullMarked
final class NullOrigins {
  /** Methods of the JDK that return null for something that is absent. */
  private static final Pattern ABSENT_IF_NULL =
      Pattern.compile(
          "java/.*(Map\\.(get|put|remove|(first|last|floor|ceiling|lower|higher)(Key|Entry))"
              + "|\\.(poll\\w*|peek\\w*|group|orElse|getProperty|getenv|readLine|getParent\\w*))");

  private final Catalog catalog;
  private final Map<MethodInsnNode, Boolean> returnsNull = new HashMap<>();

  NullOrigins(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Whether the null is a literal of the project, or the JDK's answer that something is absent. */
  boolean isOwn(Messages.Thrown thrown) {
    return thrown.frames().stream()
        .limit(1)
        .flatMap(this::methodsAt)
        .flatMap(
            method ->
                NullCause.in(thrown.message()).stream().flatMap(cause -> origins(method, cause)))
        .anyMatch(this::producesNull);
  }

  private Stream<MethodNode> methodsAt(Messages.Frame frame) {
    return catalog.unit().methods().stream()
        .filter(
            each -> each.owner().equals(frame.className()) && each.name().equals(frame.method()))
        .filter(each -> each.lines().isEmpty() || each.lines().contains(frame.line()))
        .map(each -> each.code().node());
  }

  private static Stream<AbstractInsnNode> origins(MethodNode method, NullCause cause) {
    Stream<AbstractInsnNode> code = Stream.of(method.instructions.toArray());
    if (cause.isResult()) {
      return code.filter(
          each -> each instanceof MethodInsnNode call && call.name.equals(cause.name()));
    }
    return code.filter(
            each ->
                each instanceof VarInsnNode store
                    && store.getOpcode() == Opcodes.ASTORE
                    && isSlotOf(cause, store.var, method))
        .flatMap(store -> producer(store).stream());
  }

  private static boolean isSlotOf(NullCause cause, int slot, MethodNode method) {
    return cause.expression().equals("<local" + slot + ">")
        || Objects.requireNonNullElse(method.localVariables, List.<LocalVariableNode>of()).stream()
            .anyMatch(each -> each.index == slot && each.name.equals(cause.expression()));
  }

  /** The instruction whose value another one takes, apart from casts. */
  private static Optional<AbstractInsnNode> producer(AbstractInsnNode consumer) {
    return Stream.iterate(consumer.getPrevious(), Objects::nonNull, AbstractInsnNode::getPrevious)
        .filter(each -> each.getOpcode() >= 0 && each.getOpcode() != Opcodes.CHECKCAST)
        .findFirst();
  }

  private boolean producesNull(AbstractInsnNode origin) {
    return isNullOrLookUp(origin)
        || (origin instanceof MethodInsnNode call
            && returnsNull.computeIfAbsent(call, this::returnsNull));
  }

  private static boolean isNullOrLookUp(AbstractInsnNode origin) {
    return origin instanceof MethodInsnNode call
        ? ABSENT_IF_NULL.matcher(call.owner + "." + call.name).matches()
        : origin.getOpcode() == Opcodes.ACONST_NULL;
  }

  private boolean returnsNull(MethodInsnNode call) {
    return catalog.find(call.owner).stream()
        .filter(each -> !each.isArray() && !Visibility.isJdk(each) && !catalog.isOfLibrary(each))
        .flatMap(each -> catalog.unit().classPath().read(each.getName()).methods.stream())
        .filter(each -> each.name.equals(call.name) && each.desc.equals(call.desc))
        .flatMap(each -> Stream.of(each.instructions.toArray()))
        .filter(each -> each.getOpcode() == Opcodes.ARETURN)
        .flatMap(each -> producer(each).stream())
        .anyMatch(NullOrigins::isNullOrLookUp);
  }
}
