package org.farkas.jvm.search;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.KnownObjects;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.pool.ObjectPool;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Visibility;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a missing type a goal of its own. It searches the constructors and factories of the type,
 * with their own branch distances, until the pool has an object that the waiting class can use.
 */
@NullMarked
record TypeSearch(
    Catalog waiting, KnownObjects objects, ObjectPool pool, Launcher launcher, long seed) {
  private static final long LEAST_MILLIS = 100, MOST_MILLIS = 3_000, SLICE_MILLIS = 100;
  private static final int MAX_CLASSES = 3;

  /** Takes at most half of what is left of the budget. */
  void find(Class<?> type, Budget budget) {
    long millis = Math.min(MOST_MILLIS, budget.remainingMillis() / 2);
    if (millis < LEAST_MILLIS || isFound(type) || !pool.claimSearch(type, millis)) {
      return;
    }
    Budget all = budget.slice(millis);
    List<Class<?>> makers = makersOf(type);
    for (int i = 0; i < makers.size() && !all.exhausted() && !isFound(type); i++) {
      try {
        search(
            makers.get(i), type, all.slice(all.remainingMillis() / Math.min(2, makers.size() - i)));
      } catch (DiagnosticException e) {
        DebugLog.failure("cannot search " + makers.get(i), e); // the run of that class reports it
      }
    }
  }

  private boolean isFound(Class<?> type) {
    objects.refresh();
    return !objects.fromPool(type).isEmpty();
  }

  /** The project's other top-level classes that give the type. */
  private List<Class<?>> makersOf(Class<?> type) {
    return waiting.meansOf(type).stream()
        .filter(it -> it.kind() == Messages.Kind.CONSTRUCTOR || it.kind() == Messages.Kind.METHOD)
        .<Class<?>>map(it -> topLevel(it.owner()))
        .filter(it -> !Visibility.isJdk(it) && !waiting.isOfLibrary(it) && !waiting.isUnderTest(it))
        .distinct()
        .limit(MAX_CLASSES)
        .toList();
  }

  private static Class<?> topLevel(Class<?> type) {
    return type.getEnclosingClass() == null ? type : topLevel(type.getEnclosingClass());
  }

  private void search(Class<?> maker, Class<?> type, Budget budget) {
    DebugLog.log(
        "%s needs a %s; searching %s", waiting.unit().name(), type.getName(), maker.getName());
    ClassUnit unit = new ClassUnit(waiting.unit().classPath(), maker.getName());
    Catalog catalog = new Catalog(unit, waiting.fixtures());
    Launcher own = launcher.forUnit(unit);
    try (ChildJvm jvm = own.forCandidates(Environment.SEARCH)) {
      ClassSearch search =
          new ClassSearch(catalog, goals(catalog, type), jvm, budget, seed, Progress.NONE);
      search.share(pool, own);
      search.start(JavaStrategy.portfolio(Hybrid.NONE), TestSeeds.NONE);
      while (!budget.exhausted() && !search.isDone() && !isFound(type)) {
        search.resume(budget.slice(SLICE_MILLIS), /* seeksTypes= */ false);
      }
    }
  }

  /** The calls that give the type, and the branches that they may pass. */
  private static Goals goals(Catalog catalog, Class<?> type) {
    Goals all = new Goals(catalog, false);
    BitSet wanted = new BitSet();
    Set<MethodFacts> reached = new HashSet<>();
    for (Operation each : catalog.entryPoints().all()) {
      if (type.isAssignableFrom(each.result())) {
        all.ofCall(each).ifPresent(wanted::set);
        reached.addAll(catalog.entryPoints().reachedBy(each));
      }
    }
    all.targets().stream().filter(it -> reached.contains(all.method(it))).forEach(wanted::set);
    return all.only(wanted);
  }
}
