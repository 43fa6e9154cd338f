package org.farkas.jvm.ranking;

import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.time.DateTimeException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognises a fault for a text or number that has passed the checks of a public method. The method
 * shows by these checks that it expects invalid values, so one that slips through is its mistake.
 *
 * <p>Values are followed by source lines: a variable depends on the input if a line that assigns it
 * reads one that does.
 */
@NullMarked
record CheckedInputs(Catalog catalog) {
  private static final Pattern PARSER =
      Pattern.compile("(parse|decode)([A-Z]\\w*)?|valueOf|fromString");

  /** Whether an exception of a test's last call is such a fault. */
  boolean cause(Messages.Thrown thrown, Step call) {
    Class<?> type = catalog.find(thrown.type()).orElse(Throwable.class);
    Member member = call.operation().member();
    List<Value> arguments =
        call.arguments().stream().skip(call.operation().hasReceiver() ? 1 : 0).toList();
    // The JDK rejects an invalid input with these, as the method itself would.
    boolean rejects =
        IllegalArgumentException.class.isAssignableFrom(type)
            || DateTimeException.class.isAssignableFrom(type);
    if (!RuntimeException.class.isAssignableFrom(type)
        || rejects
        || member == null
        || !Modifier.isPublic(member.getModifiers())
        || arguments.isEmpty()
        || !arguments.stream()
            .allMatch(it -> it instanceof Value.Literal(Object value) && value != null)) {
      return false;
    }
    if (PARSER.matcher(member.getName()).matches()
        && call.literals().anyMatch(String.class::isInstance)) {
      return true; // to check its text is its purpose
    }
    List<Flow> flows =
        thrown.frames().stream()
            .flatMap(
                frame ->
                    catalog
                        .unit()
                        .methodAt(frame)
                        .map(it -> Flow.of(it.code().node(), frame.line()))
                        .stream())
            .toList();
    return flows.stream().allMatch(Flow::usesInput) && flows.stream().anyMatch(Flow::checksInput);
  }

  /**
   * What a method does with its texts and numbers.
   *
   * @param usesInput in the line of the fault
   * @param checksInput in a condition up to that line, other than a comparison with null
   */
  private record Flow(boolean usesInput, boolean checksInput) {
    static Flow of(MethodNode method, int faultLine) {
      BitSet inputs = plainParameters(method);
      Map<Integer, List<AbstractInsnNode>> lines =
          Stream.of(method.instructions.toArray())
              .filter(it -> it.getOpcode() >= 0)
              .collect(Collectors.groupingBy(MethodCode::line, TreeMap::new, Collectors.toList()));
      boolean uses = false;
      boolean checks = false;
      for (Map.Entry<Integer, List<AbstractInsnNode>> line : lines.entrySet()) {
        if (line.getKey() <= faultLine
            && slots(line.getValue(), Opcodes.ILOAD, Opcodes.ALOAD).anyMatch(inputs::get)) {
          slots(line.getValue(), Opcodes.ISTORE, Opcodes.ASTORE).forEach(inputs::set);
          uses |= line.getKey() == faultLine;
          checks |=
              line.getValue().stream()
                  .anyMatch(
                      it -> it.getOpcode() >= Opcodes.IFEQ && it.getOpcode() <= Opcodes.IF_ICMPLE);
        }
      }
      return new Flow(uses, checks);
    }

    private static IntStream slots(List<AbstractInsnNode> code, int firstOpcode, int lastOpcode) {
      return code.stream()
          .filter(it -> it.getOpcode() >= firstOpcode && it.getOpcode() <= lastOpcode)
          .mapToInt(it -> ((VarInsnNode) it).var);
    }

    private static BitSet plainParameters(MethodNode method) {
      BitSet slots = new BitSet();
      int slot = Modifier.isStatic(method.access) ? 0 : 1;
      for (Type each : Type.getArgumentTypes(method.desc)) {
        slots.set(
            slot,
            each.getClassName()
                .matches(
                    "char|byte|short|int|long|float|double|java\\.lang\\.(String|CharSequence|Integer|Long|Double)"));
        slot += each.getSize();
      }
      return slots;
    }
  }
}
