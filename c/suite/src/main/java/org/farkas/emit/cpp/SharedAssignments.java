package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Form;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Assignment;
import org.farkas.source.tree.Statement.Fill;

/**
 * Moves the assignments that many tests make into functions. Each test then sets only the members
 * and variables in which it differs.
 */
final class SharedAssignments {
  /** The root of all global variables. */
  private static final String GLOBAL = "::";

  /** The lines of a function beside its assignments. */
  private static final int OVERHEAD = 3;

  /** Consecutive assignments to one variable, or to the global ones. */
  private record Run(String root, Set<String> locals, List<Statement> assignments) {
    /** Variables that differ only in their numbers, such as {@code driver_2}, share a function. */
    String stem() {
      return root.replaceFirst("_\\d+$", "");
    }

    Statement general(Statement assignment) {
      return assignment.replace(new Name(root), new Name(stem()));
    }
  }

  /** The runs by their targets. */
  private final Map<List<Expression>, List<Run>> alike = new LinkedHashMap<>();

  private final IdentityHashMap<Statement, List<Statement>> replaced = new IdentityHashMap<>();
  private final Map<String, Integer> names = new HashMap<>();

  /**
   * Adds a test whose assignments do not overlap, so that their order may change.
   *
   * @param locals the names of its variables
   */
  void add(List<Statement> test, Set<String> locals) {
    List<Run> runs = new ArrayList<>();
    String previous = "";
    for (Statement each : test.stream().flatMap(Statement::flat).toList()) {
      String root = root(each);
      if (!root.isEmpty()) {
        if (!root.equals(previous)) {
          runs.add(new Run(root, locals, new ArrayList<>()));
        }
        runs.getLast().assignments().add(each);
      }
      previous = root;
    }
    for (Run run : runs) {
      List<Expression> targets =
          run.assignments().stream().map(it -> target(run.general(it))).toList();
      alike.computeIfAbsent(targets, _ -> new ArrayList<>()).add(run);
    }
  }

  /** Chooses the functions for the tests that have been added, and returns their definitions. */
  String share(Printer printer) {
    return alike.values().stream().map(runs -> share(runs, printer)).collect(Collectors.joining());
  }

  /** What stands in a test for one of its statements. */
  List<Statement> applied(Statement statement) {
    return replaced.getOrDefault(statement, List.of(statement));
  }

  /** Empty unless the statement sets a global variable, or a part of a local one. */
  private static String root(Statement statement) {
    List<Expression> path = target(statement).nodes();
    if (!(path.getFirst() instanceof Name(String name))
        || path.stream().anyMatch(it -> it instanceof Pointee || it instanceof Call)) {
      return "";
    }
    return name.startsWith(GLOBAL) ? GLOBAL : path.size() > 1 ? name : "";
  }

  private static Expression target(Statement statement) {
    return statement instanceof Assignment it
        ? it.target()
        : statement instanceof Fill it ? it.array() : new Text("");
  }

  private static boolean isConstant(Statement statement, Set<String> locals) {
    Expression value =
        statement instanceof Fill it
            ? new Form(Expression.texts(it.values()))
            : ((Assignment) statement).value();
    return TreeWords.of(value).noneMatch(locals::contains);
  }

  private String share(List<Run> runs, Printer printer) {
    Run first = runs.getFirst();
    Map<Integer, Statement> usual = new LinkedHashMap<>();
    long saved = -OVERHEAD - (long) runs.size();
    for (int i = 0; i < first.assignments().size(); i++) {
      Map<Statement, Integer> counts = new LinkedHashMap<>();
      for (Run run : runs) {
        if (isConstant(run.assignments().get(i), run.locals())) {
          counts.merge(run.general(run.assignments().get(i)), 1, Integer::sum);
        }
      }
      int most = counts.values().stream().reduce(0, Math::max);
      if (most > 1) {
        usual.put(i, Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey());
        saved += most - 1;
      }
    }
    if (saved <= 0) {
      return "";
    }
    boolean global = first.root().equals(GLOBAL);
    String stem = "farkas_set_up_" + (global ? "variables" : first.stem());
    int number = names.merge(stem, 1, Integer::sum);
    String name = number == 1 ? stem : stem + number;
    runs.forEach(run -> replace(run, "%s(%s);".formatted(name, global ? "" : run.root()), usual));
    String head =
        global
            ? "static void %s()".formatted(name)
            : "template <typename Object> void %s(Object &%s)".formatted(name, first.stem());
    return "\n%s {\n%s}\n".formatted(head, printer.body(List.copyOf(usual.values())));
  }

  private void replace(Run run, String call, Map<Integer, Statement> usual) {
    for (int i = 0; i < run.assignments().size(); i++) {
      Statement own = run.assignments().get(i);
      List<Statement> lines = new ArrayList<>(i == 0 ? List.of(Statement.line(call)) : List.of());
      if (!run.general(own).equals(usual.get(i))) {
        lines.add(own);
      }
      replaced.put(own, lines);
    }
  }
}
