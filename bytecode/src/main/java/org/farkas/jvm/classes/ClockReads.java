package org.farkas.jvm.classes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the conditions whose operands come from the system clock. It follows values through
 * variables, the JDK's methods and those of the unit, but not through fields.
 */
@NullMarked
public final class ClockReads {
  private static final Pattern READ =
      Pattern.compile(
          "java/lang/System\\.(currentTimeMillis|nanoTime)\\(.*|java/time/Clock\\.system.*"
              + "|(java|org/joda)/time/\\w+\\.now\\((?!Ljava/time/Clock;).*"
              + "|java/util/Calendar\\.getInstance.*"
              + "|(java/util/(Date|GregorianCalendar)|org/joda/time/\\w*Date\\w*)\\.<init>\\(\\)V");

  /** The source of a parameter, the receiver included. */
  private static final AbstractInsnNode INPUT = new InsnNode(Opcodes.NOP);

  private final ClassUnit unit;
  private final Map<MethodFacts, Flow> flows = new HashMap<>();

  /**
   * How a condition depends on the clock.
   *
   * @param call such as {@code LocalDate.now()}
   * @param alone whether no input of the method takes part
   */
  public record Dependence(String call, boolean alone) {}

  public ClockReads(ClassUnit unit) {
    this.unit = unit;
  }

  /** The read of the clock that the condition of a branch depends on. */
  public Optional<Dependence> of(Goal goal) {
    Set<AbstractInsnNode> sources =
        goal.instruction().map(flowOf(goal.method()).operands::get).orElse(Set.of());
    return sources.stream()
        .flatMap(each -> each instanceof MethodInsnNode call ? Stream.of(text(call)) : Stream.of())
        .sorted()
        .findFirst()
        .map(call -> new Dependence(call, !sources.contains(INPUT)));
  }

  private static String text(MethodInsnNode call) {
    String type = call.owner.substring(call.owner.lastIndexOf('/') + 1);
    return (call.name.equals("<init>") ? "new " + type : type + "." + call.name) + "()";
  }

  private Flow flowOf(MethodFacts method) {
    Flow flow = flows.get(method);
    if (flow == null) {
      flow = new Flow();
      flows.put(method, flow); // before the analysis, so that recursion ends
      try {
        new Analyzer<>(flow).analyze(method.owner(), method.code().node());
      } catch (AnalyzerException e) {
        throw new IllegalStateException("the unit has analysed this code before", e);
      }
    }
    return flow;
  }

  /** The result of any other call may have nothing to do with a time that it is passed. */
  private boolean isFollowed(MethodInsnNode call) {
    return call.owner.matches("java/(lang|time|util|sql|text)/.*|org/joda/.*")
        || unit.classNames().contains(call.owner.replace('/', '.'));
  }

  private static boolean isRead(@Nullable AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call
        && READ.matcher(call.owner + "." + call.name + call.desc).matches();
  }

  /** The sources of a value are the reads and the {@link #INPUT} that it is computed from. */
  private final class Flow extends SourceInterpreter {
    final Map<AbstractInsnNode, Set<AbstractInsnNode>> operands = new HashMap<>();
    final Set<AbstractInsnNode> returned = new HashSet<>();

    Flow() {
      super(Opcodes.ASM9);
    }

    private SourceValue from(
        AbstractInsnNode instruction, SourceValue result, List<? extends SourceValue> values) {
      Set<AbstractInsnNode> sources = new HashSet<>();
      values.forEach(each -> sources.addAll(each.insns));
      operands.put(instruction, sources);
      return new SourceValue(result.size, sources);
    }

    @Override
    public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
      return new SourceValue(type.getSize(), INPUT);
    }

    @Override
    public SourceValue newOperation(AbstractInsnNode instruction) {
      if (instruction.getOpcode() == Opcodes.NEW && isRead(instruction.getNext().getNext())) {
        return new SourceValue(1, instruction.getNext().getNext());
      }
      return new SourceValue(super.newOperation(instruction).size);
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
      return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode instruction, SourceValue value) {
      return from(instruction, super.unaryOperation(instruction, value), List.of(value));
    }

    @Override
    public SourceValue binaryOperation(
        AbstractInsnNode instruction, SourceValue left, SourceValue right) {
      return from(
          instruction, super.binaryOperation(instruction, left, right), List.of(left, right));
    }

    @Override
    public SourceValue naryOperation(
        AbstractInsnNode instruction, List<? extends SourceValue> values) {
      List<SourceValue> all = new ArrayList<>(values);
      if (isRead(instruction)) {
        all = List.of(new SourceValue(1, instruction));
      } else if (instruction instanceof MethodInsnNode call && !isFollowed(call)) {
        all = List.of(new SourceValue(1, INPUT));
      } else if (instruction instanceof MethodInsnNode call) {
        for (MethodFacts each : unit.methods()) {
          if (each.owner().equals(call.owner.replace('/', '.'))
              && (each.name() + each.descriptor()).equals(call.name + call.desc)) {
            Set<AbstractInsnNode> own = Set.copyOf(flowOf(each).returned);
            if (own.stream().anyMatch(ClockReads::isRead)) {
              all = List.of(new SourceValue(1, own));
            }
          }
        }
      }
      return from(instruction, super.naryOperation(instruction, values), all);
    }

    @Override
    public void returnOperation(
        AbstractInsnNode instruction, SourceValue value, SourceValue expected) {
      returned.addAll(value.insns);
    }
  }
}
