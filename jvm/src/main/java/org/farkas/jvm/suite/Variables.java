package org.farkas.jvm.suite;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.SourceVersion;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/** Names the variables of one test after the parameters that take them, or after their types. */
@NullMarked
final class Variables {
  /** These would hide a package or a field of the test class. */
  private final Set<String> used =
      new HashSet<>(Set.of("java", "javax", "org", "com", "net", "io", StaticStateSource.FIELD));

  private final Sequence sequence;
  private final ParameterNames parameters;
  private final Map<Integer, String> names = new HashMap<>();

  Variables(Sequence sequence, ParameterNames parameters) {
    this.sequence = sequence;
    this.parameters = parameters;
  }

  /** The variable of a step, if it has one yet. */
  Optional<String> of(int step) {
    return Optional.ofNullable(names.get(step));
  }

  String declare(Step step, boolean last) {
    Optional<String> asArgument = parameters.ofResult(sequence, step);
    String name =
        fresh(
            asArgument.orElse(
                last && step.operation().kind() == Messages.Kind.METHOD
                    ? "result"
                    : after(step.type().raw())));
    names.put(step.id(), name);
    return name;
  }

  static String after(Class<?> type) {
    if (type.isArray()) {
      String element = after(type.getComponentType());
      return element.endsWith("s") ? element + "Array" : element + "s";
    }
    String simple = type.getSimpleName().replaceAll("[^a-zA-Z0-9]", "");
    int capitals = simple.replaceFirst("^([A-Z]+?(?=[A-Z][a-z]|[^A-Z]|$))?.*", "$1").length();
    String name =
        simple.substring(0, capitals).toLowerCase(Locale.ROOT) + simple.substring(capitals);
    return type == Class.class ? "type" : SourceVersion.isName(name) ? name : "value";
  }

  /** Names for the parameters of a lambda, which later variables may have again. */
  Variables nested() {
    Variables inner = new Variables(sequence, parameters);
    inner.used.addAll(used);
    return inner;
  }

  String fresh(String wanted) {
    String name = wanted;
    for (int number = 2; !used.add(name); number++) {
      name = wanted + number;
    }
    return name;
  }
}
