package org.farkas.jvm.names;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.Numbers;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the constant of the subject that a value stands for. The compiler inlines constants, so a
 * value counts only where the code uses it in the same role: compared with this parameter, or
 * returned by this method. A small number also needs a name that fits.
 */
@NullMarked
public final class NamedConstants {
  private static final Pattern COMPARISON = Pattern.compile("(\\S+) [<>=!]=? (\\S+)");
  private static final Pattern ABSENCE =
      Pattern.compile(".*(NOT_FOUND|EOF|END_OF|NONE|UNKNOWN|UNSET).*");
  private static final int MAX_SMALL = 2;

  private final Catalog catalog;
  private final List<Constant> constants = new ArrayList<>();
  private final Map<List<Object>, Optional<Constant>> results = new HashMap<>();

  /** A constant, plus an offset of at most one. */
  public record Constant(Class<?> owner, String name, Object value, int offset) {}

  public NamedConstants(Catalog catalog) {
    this.catalog = catalog;
    catalog.unit().classNames().stream()
        .flatMap(each -> catalog.find(each).stream())
        .flatMap(
            each ->
                Stream.concat(
                    Stream.<Class<?>>iterate(each, Objects::nonNull, Class::getSuperclass),
                    Stream.of(each.getInterfaces())))
        .filter(each -> !Visibility.isJdk(each))
        .distinct()
        .forEach(this::collect);
  }

  private void collect(Class<?> owner) {
    Map<String, Object> values = new HashMap<>();
    catalog.unit().classPath().read(owner.getName()).fields.stream()
        .filter(each -> each.value != null)
        .forEach(each -> values.put(each.name, each.value));
    for (Operation each : catalog.operations().of(owner)) {
      Object value = values.get(each.name());
      if (value != null
          && each.kind() == Messages.Kind.GET_FIELD
          && !each.hasReceiver()
          && each.result() != boolean.class
          && !catalog.isDeprecated(each)) {
        Object typed =
            value instanceof Number number
                ? Numbers.as(JdkTypes.boxed(each.result()), number)
                : value;
        constants.add(new Constant(owner, each.name(), typed, 0));
      }
    }
  }

  /** The constant for an argument, or the one next to it. */
  public Optional<Constant> forArgument(Operation operation, String parameter, Object value) {
    if (constants.isEmpty()) {
      return Optional.empty();
    }
    List<MethodFacts> reached = catalog.entryPoints().reachedBy(operation);
    if (value instanceof String) {
      return reached.stream().anyMatch(each -> each.constants().contains(value))
          ? choose(value, Set.of(JavaLiterals.of(value)), parameter)
          : Optional.empty();
    }
    boolean stored = reached.stream().anyMatch(each -> each.assigned().contains(parameter));
    Set<String> compared =
        comparedWith(parameter, goal -> stored || reached.contains(goal.method()));
    return IntStream.of(0, 1, -1)
        .filter(offset -> offset == 0 || value instanceof Integer || value instanceof Long)
        .mapToObj(
            offset ->
                choose(
                        offset == 0
                            ? value
                            : Numbers.as(value.getClass(), ((Number) value).longValue() - offset),
                        compared,
                        parameter)
                    .filter(each -> offset == 0 || (!isSmall(each.value) && !isEnumerator(each)))
                    .map(each -> new Constant(each.owner, each.name, each.value, offset)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** The constant for what a method returns, or a field holds. */
  public Optional<Constant> forResult(Operation operation, Object value) {
    return constants.stream().noneMatch(each -> each.value.equals(value))
        ? Optional.empty()
        : results.computeIfAbsent(List.of(operation, value), _ -> findResult(operation, value));
  }

  private Optional<Constant> findResult(Operation operation, Object value) {
    List<MethodFacts> reached = catalog.entryPoints().reachedBy(operation);
    Set<String> fields =
        operation.kind() == Messages.Kind.GET_FIELD
            ? Set.of(operation.name())
            : reached.stream()
                .limit(1)
                .filter(each -> each.read().size() == 1 && each.constants().isEmpty())
                .flatMap(each -> each.read().stream())
                .collect(Collectors.toSet());
    Set<String> produced = new HashSet<>();
    for (MethodFacts method : catalog.unit().methods()) {
      boolean returns =
          reached.contains(method) && resultOf(method).equals(resultOf(reached.getFirst()));
      if (!returns && fields.isEmpty()) {
        continue;
      }
      for (AbstractInsnNode each : method.code().node().instructions) {
        MethodCode.constant(each)
            .filter(_ -> isResult(consumer(each), returns, fields))
            .map(
                constant ->
                    constant instanceof Integer number && value instanceof Character
                        ? (Object) (char) number.intValue()
                        : constant)
            .ifPresent(constant -> produced.add(written(constant)));
      }
    }
    return choose(value, produced, operation.name());
  }

  private static boolean isResult(AbstractInsnNode consumer, boolean returns, Set<String> fields) {
    int opcode = consumer.getOpcode();
    return consumer instanceof FieldInsnNode field
        ? (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) && fields.contains(field.name)
        : returns && opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN;
  }

  private static String resultOf(MethodFacts method) {
    return method.descriptor().substring(method.descriptor().indexOf(')'));
  }

  /** The instruction that takes a pushed constant, after boxing and the end of a conditional. */
  private static AbstractInsnNode consumer(AbstractInsnNode push) {
    AbstractInsnNode next = push.getNext();
    for (int steps = 0; steps < 12 && next.getNext() != null; steps++) {
      if (next instanceof JumpInsnNode jump && jump.getOpcode() == Opcodes.GOTO) {
        next = jump.label;
      } else if (next.getOpcode() < 0
          || (next instanceof MethodInsnNode call && call.name.equals("valueOf"))) {
        next = next.getNext();
      }
    }
    return next;
  }

  /** The literals in some conditions and switches on a variable. */
  private Set<String> comparedWith(String variable, Predicate<Goal> wanted) {
    Set<String> literals = new HashSet<>();
    for (Goal goal :
        catalog.unit().goals().stream().filter(Goal::isBranch).filter(wanted).toList()) {
      Matcher comparison = COMPARISON.matcher(goal.text());
      if (comparison.matches() && comparison.group(1).equals(variable)) {
        literals.add(comparison.group(2));
      } else if (comparison.matches() && comparison.group(2).equals(variable)) {
        literals.add(comparison.group(1));
      } else if (goal.text().equals(variable) && goal.outcome().matches("case (?!at ).*")) {
        literals.addAll(List.of(goal.outcome().substring("case ".length()).split(", ", -1)));
      }
    }
    literals.removeIf(each -> Character.isLetter(each.charAt(0)) && !each.contains("_VALUE"));
    return literals;
  }

  /**
   * The only constant that fits a value.
   *
   * @param used all values in the same role
   * @param role the name of the parameter or method
   */
  private Optional<Constant> choose(Object value, Set<String> used, String role) {
    List<Constant> equal =
        constants.stream()
            .filter(each -> each.value.equals(value) && used.contains(written(value)))
            .toList();
    List<Predicate<Constant>> reasons =
        List.of(
            each -> used.size() > 1 && family(each).containsAll(used),
            each ->
                !Collections.disjoint(Words.split(each.name), Words.split(role))
                    && (!isSmall(value) || !isEnumerator(each) || used.size() == 1),
            each -> written(value).equals("-1") && ABSENCE.matcher(each.name).matches(),
            each -> !isSmall(value) && !isEnumerator(each));
    return reasons.stream()
        .map(reason -> equal.stream().filter(reason).toList())
        .filter(fitting -> fitting.size() == 1)
        .map(List::getFirst)
        .findFirst();
  }

  /** The values of the constants with the same prefix, such as {@code STATE_}, or without any. */
  private Set<String> family(Constant constant) {
    UnaryOperator<String> prefix = name -> name.substring(0, name.indexOf('_') + 1);
    return constants.stream()
        .filter(
            each ->
                each.owner == constant.owner && each.value.getClass() == constant.value.getClass())
        .filter(each -> prefix.apply(each.name).equals(prefix.apply(constant.name)))
        .map(each -> written(each.value))
        .collect(Collectors.toSet());
  }

  private boolean isEnumerator(Constant constant) {
    return constant.value instanceof Integer number
        && !Collections.disjoint(
            family(constant), List.of(written(number - 1), written(number + 1)));
  }

  private static boolean isSmall(Object value) {
    return value instanceof Number number
        ? Math.abs(number.doubleValue()) <= MAX_SMALL && number.doubleValue() == number.intValue()
        : value.equals("");
  }

  /** A value as conditions show it. */
  private static String written(Object value) {
    return JavaLiterals.of(
        value instanceof Byte || value instanceof Short
            ? (Object) ((Number) value).intValue()
            : value);
  }
}
