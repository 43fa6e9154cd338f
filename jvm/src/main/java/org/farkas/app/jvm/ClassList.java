package org.farkas.app.jvm;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.Goal;
import org.jspecify.annotations.NullMarked;

/** {@code list} for Java. */
@NullMarked
public final class ClassList {
  private ClassList() {}

  /** A table of each class's methods and their targets; for a project, of its classes. */
  public static String of(JavaInput input, Consumer<String> notes) {
    StringBuilder text = new StringBuilder();
    try (JavaCode code = new JavaCode(input, JavaCode.BuildUse.PREFERRED, notes)) {
      code.requireNamed(_ -> true);
      SequencedMap<String, List<Goal>> rows = new LinkedHashMap<>();
      for (JavaCode.Entry each : code.classes()) {
        for (Goal goal : new ClassUnit(each.classPath(), each.name()).goals()) {
          rows.computeIfAbsent(
                  input.isFiltered() ? goal.method().title() : each.name(), _ -> new ArrayList<>())
              .add(goal);
        }
      }
      rows.put("total", rows.values().stream().flatMap(List::stream).toList());
      String format =
          "%-"
              + rows.keySet().stream().mapToInt(String::length).reduce(6, Math::max)
              + "s  %8s  %17s\n";
      text.append(
          format.formatted(
              input.isFiltered() ? "method" : "class", "branches", "exceptional exits"));
      rows.forEach(
          (name, goals) ->
              text.append(
                  format.formatted(
                      name,
                      goals.stream().filter(Goal::isBranch).count(),
                      goals.stream()
                          .filter(goal -> !goal.isBranch() && goal.kind() != Goal.Kind.RETURN)
                          .count())));
    }
    return text.toString();
  }
}
