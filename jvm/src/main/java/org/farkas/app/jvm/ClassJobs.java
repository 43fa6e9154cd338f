package org.farkas.app.jvm;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.base.Budget;
import org.farkas.job.UnitFolder;
import org.farkas.job.UserInterface;
import org.farkas.job.project.FileFilter;
import org.farkas.job.project.ProjectJob;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.project.UnitProject;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.Goal;
import org.jspecify.annotations.NullMarked;

/** {@code generate} and {@code list} for the classes that the user names. */
@NullMarked
public final class ClassJobs {
  private ClassJobs() {}

  /** Generates a suite for each class, in a folder of its own. */
  public static ProjectJob.Outcome generate(
      JavaInput input,
      FileFilter filter,
      JavaOptions options,
      ProjectOptions project,
      UserInterface user,
      Budget whole) {
    try (JavaCode code = new JavaCode(input)) {
      List<UnitFolder> units = new ArrayList<>();
      for (JavaCode.Entry each : new JavaProject(code, filter, options, project, user).chosen) {
        user.status("", "reading " + each.source());
        OpenClass subject =
            OpenClass.of(code, each, options.criterion(), options.allowUncontained());
        units.add(new ClassSubject(code, subject, options, user, Optional.empty()).folder());
      }
      return UnitProject.run(units, project, user, whole);
    }
  }

  /** A table of each class's methods and their targets; for a project, of its classes. */
  public static String list(JavaInput input) {
    StringBuilder text = new StringBuilder();
    try (JavaCode code = new JavaCode(input)) {
      SequencedMap<String, List<Goal>> rows = new LinkedHashMap<>();
      for (JavaCode.Entry each : code.classes()) {
        for (Goal goal : new ClassUnit(each.classPath(), each.name()).goals()) {
          rows.computeIfAbsent(
                  input.isProject() ? each.name() : goal.method().title(), _ -> new ArrayList<>())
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
              input.isProject() ? "class" : "method", "branches", "exceptional exits"));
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
