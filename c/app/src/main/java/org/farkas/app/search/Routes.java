package org.farkas.app.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitTask;
import org.jspecify.annotations.NullMarked;

/** The routes of one unit. A task passes through those that accept it, in order. */
@NullMarked
record Routes(List<Route> routes) {
  /** Every route, the outermost first. */
  static final List<Route.Factory> ALL =
      List.of(
          AnyStateSearch::open,
          ReadSearch::open,
          PreparedSearch::open,
          RepeatingSearch::open,
          SequenceSearch::open,
          ScannedSearch::open,
          SparseSearch::open);

  static Routes of(UnitEntries unit) {
    // Outer entries are made from inner ones, so an inner route has the more exact error.
    return new Routes(
        ALL.reversed().stream().flatMap(each -> each.open(unit).stream()).toList().reversed());
  }

  /**
   * Decides the task's targets.
   *
   * @param last searches one entry function
   */
  StrategyResult search(UnitTask task, Route.Next last) {
    if (routes.isEmpty()) {
      return last.search(task);
    }
    Route.Next next = each -> later().search(each, last);
    Route first = routes.getFirst();
    return first.accepts(task) ? first.search(task, next) : next.search(task);
  }

  /**
   * Simplifies the inputs of tests within the task's budget.
   *
   * @param last simplifies the tests of one entry function
   */
  StrategyResult simplify(
      UnitTask task,
      StrategyResult found,
      BiFunction<UnitTask, StrategyResult, StrategyResult> last) {
    if (routes.isEmpty()) {
      return last.apply(task, found);
    }
    Route.Simplifier next =
        (each, all, some) ->
            Gathered.replaced(all, some, tests -> later().simplify(each, tests, last));
    Route first = routes.getFirst();
    return first.accepts(task)
        ? first.simplify(task, found, next)
        : later().simplify(task, found, last);
  }

  /**
   * By number, the task of each test's entry function. Tests that no route simplifies have none.
   */
  Map<Integer, UnitTask> tasksOf(UnitTask task, StrategyResult found) {
    Map<Integer, UnitTask> tasks = new HashMap<>();
    simplify(
        task,
        found,
        (own, tests) -> {
          tests.candidates().forEach(test -> tasks.put(test.number(), own));
          return tests;
        });
    return tasks;
  }

  private Routes later() {
    return new Routes(routes.subList(1, routes.size()));
  }
}
