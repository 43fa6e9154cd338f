package org.farkas.jvm.search;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodCode;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.NullCause;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Remembers the lines at which runs end in an exception, to find one that no run gets past. */
@NullMarked
final class Barriers {
  private static final int MAX_CALLERS = 3;

  private final Catalog catalog;
  private final Map<Messages.Frame, Messages.Thrown> thrown = new LinkedHashMap<>();

  /** By a method and a depth. Reasons are asked for only after the search. */
  private final Map<List<Object>, Optional<OpenReason>> ofCallers = new HashMap<>();

  Barriers(Catalog catalog) {
    this.catalog = catalog;
  }

  /** A null that the search can still fill says less than any other exception. */
  void note(Messages.Thrown exception) {
    exception
        .frames()
        .forEach(
            frame ->
                thrown.merge(
                    frame, exception, (old, now) -> now.fromNull() && !isUnwired(now) ? old : now));
  }

  /**
   * The exception that keeps runs from a line, in its method or in a caller.
   *
   * @param reached whether a run got to a goal of the unit
   */
  Optional<OpenReason> before(MethodFacts method, int line, Predicate<Integer> reached) {
    return before(method, line, reached, 0);
  }

  private Optional<OpenReason> before(
      MethodFacts method, int line, Predicate<Integer> reached, int depth) {
    List<Goal> goals = catalog.unit().goals();
    int passed =
        IntStream.range(0, goals.size())
            .filter(
                i ->
                    goals.get(i).method().equals(method)
                        && goals.get(i).line() <= line
                        && reached.test(i))
            .map(i -> goals.get(i).line())
            .max()
            .orElse(-1);
    Optional<OpenReason> own =
        thrown.entrySet().stream()
            .filter(
                each ->
                    each.getKey().method().equals(method.name())
                        && catalog.unit().methodAt(each.getKey()).equals(Optional.of(method))
                        && each.getKey().line() >= passed
                        && each.getKey().line() <= line)
            .max(Comparator.comparingInt(each -> each.getKey().line()))
            .map(
                each ->
                    reason(
                        "no run gets past line " + each.getKey().line() + ": ", each.getValue()));
    if (own.isPresent() || passed >= 0 || depth == MAX_CALLERS) {
      return own;
    }
    List<Object> key = List.of(method, depth);
    Optional<OpenReason> known = ofCallers.get(key);
    if (known == null) {
      known = inCallers(method, reached, depth);
      ofCallers.put(key, known);
    }
    return known;
  }

  private Optional<OpenReason> inCallers(
      MethodFacts method, Predicate<Integer> reached, int depth) {
    return catalog.unit().methods().stream()
        .filter(it -> it.calls().stream().anyMatch(call -> call.name().equals(method.name())))
        .flatMap(
            caller ->
                Stream.of(caller.code().node().instructions.toArray())
                    .filter(each -> refersTo(each, method))
                    .flatMap(
                        each -> before(caller, MethodCode.line(each), reached, depth + 1).stream()))
        .findFirst();
  }

  private static boolean refersTo(AbstractInsnNode instruction, MethodFacts method) {
    return switch (instruction) {
      case MethodInsnNode call ->
          call.name.equals(method.name()) && call.desc.equals(method.descriptor());
      case InvokeDynamicInsnNode lambda ->
          Stream.of(lambda.bsmArgs)
              .anyMatch(
                  each -> each instanceof Handle target && target.getName().equals(method.name()));
      default -> false;
    };
  }

  /** More time does not help against a field that nothing sets. */
  OpenReason reason(String start, Messages.Thrown exception) {
    String text = start + describe(exception);
    return isUnwired(exception)
        ? new OpenReason.Unsupported(text)
        : new OpenReason.OutOfBudget(text);
  }

  String describe(Messages.Thrown exception) {
    NullCause cause = NullCause.in(exception.message()).orElse(null);
    if (!exception.fromNull() || cause == null) {
      String message = exception.message().lines().findFirst().orElse("");
      return "it throws " + exception.type() + (message.isBlank() ? "" : " (" + message + ")");
    }
    String name = cause.shortened();
    return cause.isResult()
        ? "`" + name + "` returns null"
        : "`"
            + name
            + "` is null"
            + (isUnwired(exception) ? ", and Farkas finds no way to set it" : "");
  }

  /** Whether the null is a field of the unit that no constructor, method or injection sets. */
  private boolean isUnwired(Messages.Thrown exception) {
    NullCause cause = NullCause.in(exception.message()).orElse(null);
    if (cause == null || cause.isResult()) {
      return false;
    }
    String name = cause.expression();
    String field = cause.name();
    boolean own = name.equals("this." + field) || name.equals(catalog.unit().name() + "." + field);
    boolean declared =
        Stream.of(catalog.top().getDeclaredFields()).anyMatch(each -> each.getName().equals(field));
    boolean assigned =
        catalog.unit().methods().stream()
            .anyMatch(
                each ->
                    each.assigned().contains(field)
                        && !catalog.entryPoints().nearest(each).isEmpty());
    boolean settable =
        Stream.concat(
                catalog.settables().injectedInto(catalog.top()).stream(),
                catalog.settables().propertiesOf(catalog.top()).stream())
            .anyMatch(
                each -> each.property().equals(field) && catalog.canMake(each.propertyType()));
    return own && declared && !assigned && !settable;
  }
}
