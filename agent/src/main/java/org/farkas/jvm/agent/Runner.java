package org.farkas.jvm.agent;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.agent.Messages.Result;
import org.farkas.jvm.agent.Messages.Snapshot;
import org.farkas.jvm.agent.container.JupiterRunner;
import org.farkas.jvm.agent.container.PortableRunner;
import org.farkas.jvm.agent.fakes.ClassFakes;
import org.farkas.jvm.agent.fakes.Fake;
import org.farkas.jvm.agent.inputs.Futures;
import org.farkas.jvm.agent.inputs.Printed;
import org.farkas.jvm.agent.inputs.TestFiles;
import org.farkas.jvm.agent.inputs.ThreadPace;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One run of a candidate or of a compiled test. */
@NullMarked
final class Runner {
  private static final List<Object> ZEROS =
      List.of(false, '\0', (byte) 0, (short) 0, 0, 0L, 0f, 0d);

  private final Messages.Setup setup;
  private final BitSet present = new BitSet();
  private final BitSet telling = new BitSet();
  private final Fake.Log fakes = new Fake.Log(Guards::thrown, Guards::endless);
  private final List<Method> resets = new ArrayList<>();
  private final List<String> patterns = new ArrayList<>();
  private final List<Snapshot> snapshots = new ArrayList<>();
  private final List<Snapshot> finalStates = new ArrayList<>();

  /** Threads that this run starts have larger ids. */
  private final long lastThreadId = new Thread(() -> {}).threadId();

  private final long earlierHandOvers = Futures.handedOver();

  /** The fuel of the parts of this run that have ended; each observer gets its own. */
  private long earlierTicks;

  private int completed;
  private boolean observed;
  private boolean compiled;
  private End end = End.RETURNED;
  private String detail = "";
  private String printed = "";
  private Messages.@Nullable Thrown thrown;

  Runner(Messages.Setup setup, long fuel) {
    this.setup = setup;
    Effects.beginRun();
    Guards.begin(fuel);
  }

  /** Code of the subject. */
  interface Action {
    void run() throws ReflectiveOperationException;
  }

  /** Runs it, notes how it fails, and says whether it returned. */
  boolean attempt(Action action) {
    try {
      action.run();
      return true;
    } catch (InvocationTargetException e) {
      failed(Objects.requireNonNullElse(e.getCause(), e));
    } catch (Error e) {
      failed(e);
    } catch (ReflectiveOperationException | RuntimeException e) {
      end = End.INVALID;
      detail = e.toString();
    }
    return false;
  }

  private void failed(Throwable failure) {
    String obstacle = Exceptions.obstacle(failure);
    if (obstacle != null) {
      Guards.markStopped(obstacle);
    } else if (end == End.RETURNED) {
      end = End.THREW;
      thrown = Exceptions.describe(failure, setup);
    }
  }

  void candidate(Messages.Run run, Invoker invoker) {
    attempt(() -> patterns.addAll(invoker.takePatterns()));
    Printed.OUTPUT.take();
    @Nullable Object[] results = new Object[run.calls().size()];
    int regular = run.observers() < 0 ? results.length : run.observers();
    while (completed < regular
        && attempt(() -> call(run, invoker, results, completed))
        && Guards.stopped() == null) {
      if (completed == regular - 1) {
        Messages.Call last = run.calls().get(completed);
        Futures.await(results[completed], last.owner() + "." + last.name(), run.observers() >= 0);
      }
      if (run.observers() >= 0) {
        snapshots.add(Snapshots.of(results, completed));
      }
      completed++;
    }
    boolean lastThrew = end == End.THREW && completed == regular - 1 && Guards.stopped() == null;
    if (run.observers() >= 0 && (completed == regular || lastThrew)) {
      if (lastThrew) {
        snapshots.add(Snapshots.NONE);
      }
      printed = Printed.OUTPUT.take();
      observed = true;
      observe(run, invoker, results);
    }
  }

  private void observe(Messages.Run run, Invoker invoker, @Nullable Object[] results) {
    for (int i = 0; i < run.observers(); i++) {
      finalStates.add(Snapshots.of(results, i));
    }
    for (int i = run.observers(); i < results.length; i++) {
      int index = i;
      earlierTicks += Guards.ticks();
      Runner observer = new Runner(setup, run.fuel());
      boolean returned = observer.attempt(() -> call(run, invoker, results, index));
      snapshots.add(
          returned && Guards.stopped() == null ? Snapshots.of(results, i) : Snapshots.NONE);
    }
    earlierTicks += Guards.ticks();
    Guards.begin(run.fuel());
  }

  private void call(Messages.Run run, Invoker invoker, @Nullable Object[] results, int index)
      throws ReflectiveOperationException {
    Messages.Call call = run.calls().get(index);
    @Nullable Object[] arguments = call.arguments().toArray();
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Messages.Slot slot) {
        arguments[i] = results[slot.index()];
      } else if (arguments[i] instanceof String text) {
        arguments[i] = text.intern(); // as a literal in source is
      }
    }
    fakes.enter(index);
    Watchdog.enterCall(index);
    invoker.resetOf(call).ifPresent(resets::add);
    long handedOver = Futures.handedOver();
    results[index] = invoker.invoke(call, arguments, fakes);
    if (Futures.handedOver() > handedOver) {
      ThreadPace.handedOver(this::startedThreadRuns);
    }
    present.set(index, results[index] != null && !(results[index] instanceof Fake));
    telling.set(
        index,
        ZEROS.stream().noneMatch(zero -> zero.equals(results[index])) && results[index] != null);
    if (results[index] instanceof String text) {
      Distances.saw(text);
    }
  }

  /**
   * Runs a test method as JUnit does, between the {@code @BeforeEach} and {@code @AfterEach}
   * methods.
   */
  void test(Messages.RunTest test, SubjectLoader loader) {
    compiled = true;
    attempt(
        () -> {
          Class<?> type = loader.loadClass(test.className());
          if (TestLibraries.HAS_ENGINE) {
            JupiterRunner.invoke(type, test.method());
          } else {
            PortableRunner.invoke(type, test.method());
          }
        });
    Throwable expected = Guards.expectedException();
    if (end == End.RETURNED && expected != null) {
      thrown = Exceptions.describe(expected, setup);
    }
  }

  private static void invoke(Method method, @Nullable Object instance)
      throws ReflectiveOperationException {
    method.setAccessible(true);
    method.invoke(instance);
  }

  private boolean startedThreadRuns() {
    Thread[] all = new Thread[2 * Thread.activeCount()];
    return Stream.of(all)
        .limit(Thread.enumerate(all))
        .anyMatch(
            each -> each.threadId() > lastThreadId && each.getState() == Thread.State.RUNNABLE);
  }

  /** Ends the run. */
  @SuppressWarnings("ThreadPriorityCheck") // the watchdog would take sleeping for the subject's
  Result finish() {
    ThreadPace.finish(this::startedThreadRuns);
    if (Futures.handedOver() > earlierHandOvers) {
      Futures.awaitCommonPool();
    }
    while (Guards.stopped() == null && startedThreadRuns()) {
      Thread.yield(); // until it ends, waits like an idle executor, or runs out of fuel
    }
    if (Futures.takePending() && observed && detail.isEmpty()) {
      detail = Futures.PENDING;
    }
    long ticks = earlierTicks + Guards.ticks();
    BitSet probes = Probes.take(setup.probeOffsets());
    BitSet faults = Faults.take();
    List<Messages.Comparison> comparisons = Distances.takeComparisons();
    List<Object> seen = new ArrayList<>(Distances.takeSeen());
    patterns.forEach(each -> seen.add(new Snapshot(Snapshot.Form.TEXT, each)));
    Aftermath.ofRun(compiled, Futures.handedOver() > earlierHandOvers ? 0 : lastThreadId);
    Effects.checkTemporaryFiles();
    String stopped = Guards.stopped();
    var _ = Futures.takePending();
    RunThreads.shutDown();
    TestFiles.delete();
    ClassFakes.close();
    Distances.takeComparisons();
    Distances.takeSeen();
    Guards.begin(Integer.MAX_VALUE);
    resets.forEach(each -> attempt(() -> invoke(each, null)));
    List<String> staticWrites = StaticState.restore();
    Probes.take(setup.probeOffsets()); // restoring a set calls hashCode() of its elements
    Faults.take();
    return new Result(
        stopped == null ? end : End.STOPPED,
        stopped == null ? detail : stopped,
        completed,
        stopped == null ? thrown : null,
        probes,
        faults,
        present,
        telling,
        comparisons,
        seen,
        snapshots,
        finalStates,
        staticWrites,
        fakes.calls(),
        printed,
        ToleratedEffects.take(),
        ticks);
  }
}
