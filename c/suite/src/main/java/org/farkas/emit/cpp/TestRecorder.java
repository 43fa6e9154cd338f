package org.farkas.emit.cpp;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.RecordedRun;
import org.farkas.emit.cpp.values.RecordedRun.Root;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppEntry;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Name;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.observed.Recorder;
import org.farkas.testcase.observed.Recorder.Pass;
import org.jspecify.annotations.NullMarked;

/** Makes the recordings of tests, and gives the observed values the names of each test. */
@NullMarked
public final class TestRecorder {
  private static final String RESULT = CppObjects.RESULT;

  private final Recorder recorder;
  private final Map<String, Expression> paths = new HashMap<>();

  public TestRecorder(Recorder recorder) {
    this.recorder = recorder;
  }

  /** Runs a test without an {@linkplain CppTestBody#obstacle obstacle} up to five times. */
  public CppRecording record(CppTestBody body) {
    CppScenario test = body.scenario();
    Recorder.Request request =
        new Recorder.Request(
            test.emitted.inputs(),
            test.constructs ? test.calls.lastConstruction : test.views.number(CppEntry.STEP),
            test.views.number(CppEntry.THROWN) == 0,
            List.copyOf(test.changes.outputs().values()));
    RecordedRun.Names names = new RecordedRun.Names(roots(test), receiver(test));
    BiFunction<Pass, Long, RecordedRun> run =
        (pass, released) -> new RecordedRun(recorder.record(request, pass, released), names, paths);
    RecordedRun first = run.apply(Pass.FIRST, 0L);
    Map<Pass, RecordedRun> runs = new HashMap<>(Map.of(Pass.FIRST, first));
    if (first.ended()) {
      RecordedRun second = run.apply(Pass.SECOND, 0L);
      runs.put(Pass.SECOND, second);
      if (first.hasReals()) {
        second.keepSameAs(run.apply(Pass.NAN, 0L));
      }
      if (!test.state.roots().isEmpty()) {
        runs.put(Pass.BEFORE, run.apply(Pass.BEFORE, 0L));
      }
      long leaked = first.leakedAmong(owned(test));
      if (leaked != 0) {
        runs.put(Pass.RELEASING, run.apply(Pass.RELEASING, leaked));
      }
    }
    if (test.resultViews.stream().anyMatch(it -> it.path().equals(RESULT))) {
      first.forget(RESULT); // the machine knows all about a pointer into an input
    }
    return new CppRecording(runs, test.context.allCalls(), test.checksCallsLast());
  }

  private static Map<Root, Expression> roots(CppScenario test) {
    Map<Root, Expression> roots = new HashMap<>();
    roots.put(new Root("result", 0), new Name(RESULT));
    roots.put(new Root("message", 0), new Name(RecordedRun.MESSAGE));
    test.calls.expressions.variables.forEach((id, name) -> roots.put(new Root("object", id), name));
    addNumbered(
        "variable",
        test.entry.effects().observers().variables().stream().map(Name::new).toList(),
        roots);
    addNumbered("output", List.copyOf(test.changes.outputs().keySet()), roots);
    for (InputObject each : test.objects.declared()) {
      if (each.count() == 1 && each.elementType() instanceof CType.Record) {
        roots.put(new Root("input", each.id()), new Name(test.objects.variable(each.id())));
      }
    }
    return roots;
  }

  private static void addNumbered(
      String kind, List<? extends Expression> all, Map<Root, Expression> roots) {
    IntStream.range(0, all.size()).forEach(i -> roots.put(new Root(kind, i), all.get(i)));
  }

  private static Optional<Root> receiver(CppScenario test) {
    return test.receiver()
        .map(
            _ ->
                new Root(
                    "object",
                    ((CppArgument.Instance) test.entry.unit().arguments().getFirst()).id()));
  }

  /** The pointers to memory that the unit may have allocated for its caller. */
  private static Set<String> owned(CppScenario test) {
    Set<String> pointers = new HashSet<>(test.changes.pointers());
    pointers.add(RESULT);
    test.resultViews.stream()
        .filter(it -> it.value() instanceof Expression.NotNull)
        .map(it -> it.subject().text())
        .filter(it -> !it.contains("("))
        .forEach(pointers::add);
    return pointers;
  }
}
