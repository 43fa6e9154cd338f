package org.farkas.jvm.source;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/** Names the variables of one test after the parameters that take them, or after their types. */
@NullMarked
public final class Variables {
  private static final int MAX_LENGTH = 20;

  /** These would hide a package or a field of the test class. */
  private final Set<String> used =
      new HashSet<>(
          Set.of("java", "javax", "org", "com", "net", "io", "thrown", StaticStateSource.FIELD));

  private final Sequence sequence;
  private final ParameterNames parameters;
  private final Map<Integer, String> names = new HashMap<>();

  public Variables(Sequence sequence, ParameterNames parameters) {
    this.sequence = sequence;
    this.parameters = parameters;
  }

  /** The variable of a step, if it has one yet. */
  public Optional<String> of(int step) {
    return Optional.ofNullable(names.get(step));
  }

  /** The name of a step's variable. */
  public String declare(Step step, boolean last) {
    String name = fresh(wanted(step, last));
    names.put(step.id(), name);
    return name;
  }

  /** Gives a step a name that is declared elsewhere. */
  public void bind(Step step, String name) {
    used.add(name);
    names.put(step.id(), name);
  }

  private String wanted(Step step, boolean last) {
    Operation operation = step.operation();
    if (View.CALLS.is(step)) {
      return View.calledMethod(step).replaceFirst("\\(.*", "Calls");
    }

    String property = operation.name().replaceFirst("^get(?=[A-Z][a-z])", "");
    boolean getter =
        operation.hasReceiver()
            && operation.parameters().isEmpty()
            && (!property.equals(operation.name())
                || Stream.of(operation.owner().getDeclaredFields())
                    .anyMatch(each -> each.getName().equals(property)));
    return parameters
        .ofResult(sequence, step)
        .map(each -> each.matches("o|obj|that") ? "other" : each)
        .filter(each -> each.length() > 1)
        .or(
            () ->
                Optional.of("result").filter(_ -> last && operation.kind() == Messages.Kind.METHOD))
        .or(
            () ->
                Optional.of(uncapitalised(property))
                    .filter(each -> getter && SourceVersion.isName(each)))
        .orElse(shortened(after(step.type().raw())));
  }

  /** A long name becomes its last word: {@code messageQueueConnection} gives {@code connection}. */
  public static String shortened(String name) {
    String word = Words.split(name).getLast();
    return name.length() > MAX_LENGTH && word.length() > 2 && SourceVersion.isName(word)
        ? word
        : name;
  }

  public static String after(Class<?> type) {
    if (type.isArray()) {
      String element = after(type.getComponentType());
      return element.endsWith("s") ? element + "Array" : element + "s";
    }
    String name = uncapitalised(type.getSimpleName().replaceAll("[^a-zA-Z0-9]", ""));
    return type == Class.class ? "type" : SourceVersion.isName(name) ? name : "value";
  }

  private static String uncapitalised(String name) {
    int capitals = name.replaceFirst("^([A-Z]+?(?=[A-Z][a-z]|[^A-Z]|$))?.*", "$1").length();
    return name.substring(0, capitals).toLowerCase(Locale.ROOT) + name.substring(capitals);
  }

  /** Names for the parameters of a lambda, which later variables may have again. */
  public Variables nested() {
    Variables inner = new Variables(sequence, parameters);
    inner.used.addAll(used);
    return inner;
  }

  public String fresh(String wanted) {
    String name = wanted;
    for (int number = 2; !used.add(name); number++) {
      name = wanted + (wanted.matches(".*\\d") ? "_" : "") + number;
    }
    return name;
  }
}
