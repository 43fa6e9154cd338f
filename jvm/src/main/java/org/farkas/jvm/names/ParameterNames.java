package org.farkas.jvm.names;

import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import org.farkas.jvm.agent.Views;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.ClassNode;

/** The names of parameters, from the debug information of class files. */
@NullMarked
public final class ParameterNames {
  private final ClassPath classPath;
  private final Map<Class<?>, ClassNode> classes = new HashMap<>();

  public ParameterNames(ClassPath classPath) {
    this.classPath = classPath;
  }

  /** The name of the parameter, the property or the answer that takes an argument of a step. */
  public Optional<String> of(Step step, int argument) {
    Optional<Part> part = step.partAt(argument);
    if (part.isEmpty()) {
      return of(step.operation(), argument);
    }
    boolean named =
        !part.get().kind().isAnswer()
            || (part.get().kind() == PartKind.RETURN
                && part.get().method().getParameterCount() == 0
                && !part.get().property().equals(part.get().member().getName()));
    return part.filter(_ -> named).map(Part::property).filter(ParameterNames::isPlain);
  }

  /** The name of the parameter that takes an argument of an operation. */
  public Optional<String> of(Operation operation, int argument) {
    int index = argument - (operation.hasReceiver() ? 1 : 0);
    if (index < 0 || index >= operation.parameters().size() || operation.owner() == Views.class) {
      return Optional.empty();
    }
    return operation.member() instanceof Executable code
        ? of(code, index)
        : Optional.of(operation.name());
  }

  /** The name of the first named parameter that takes the result of a step. */
  public Optional<String> ofResult(Sequence sequence, Step step) {
    return sequence.steps().stream()
        .filter(user -> user.arguments().contains(step.result()))
        .flatMap(user -> of(user, user.arguments().indexOf(step.result())).stream())
        .findFirst();
  }

  public Optional<String> of(Executable code, int index) {
    if (code.getParameters()[index].isNamePresent()) {
      return Optional.of(code.getParameters()[index].getName()).filter(ParameterNames::isPlain);
    }
    if (Visibility.isJdk(code.getDeclaringClass())) {
      return Optional.empty();
    }
    int slot =
        (Modifier.isStatic(code.getModifiers()) ? 0 : 1)
            + Stream.of(code.getParameterTypes())
                .limit(index)
                .mapToInt(each -> each == long.class || each == double.class ? 2 : 1)
                .sum();
    return classes
        .computeIfAbsent(code.getDeclaringClass(), type -> classPath.read(type.getName()))
        .methods
        .stream()
        .filter(each -> Operation.key(code).equals(each.name + each.desc))
        .flatMap(each -> Stream.ofNullable(each.localVariables).flatMap(List::stream))
        .filter(each -> each.index == slot)
        .map(each -> each.name)
        .filter(ParameterNames::isPlain)
        .findFirst();
  }

  private static boolean isPlain(String name) {
    return name.matches("[a-z][a-zA-Z0-9_]*") && SourceVersion.isName(name);
  }
}
