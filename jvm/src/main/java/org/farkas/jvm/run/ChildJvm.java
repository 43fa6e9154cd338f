package org.farkas.jvm.run;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.agent.ChildMain;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.agent.Messages.Result;
import org.farkas.jvm.agent.SideEffect;
import org.farkas.jvm.agent.StopReasons;
import org.farkas.jvm.agent.Variation;
import org.farkas.jvm.agent.Watchdog;
import org.farkas.jvm.agent.Wire;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A contained JVM that runs the subject, and that is started again whenever a run ends it. Each
 * candidate exists in Farkas's process before it is sent, so a crash never loses its cause.
 */
@NullMarked
public final class ChildJvm implements AutoCloseable {
  /** The last resort against a JVM that hangs so that its own watchdog cannot end it. */
  private static final long MAX_SILENCE_NANOS = 120_000_000_000L;

  /** Enough to repeat a simple test with all values of the clock, even after its budget. */
  private static final long MIN_VARIATION_MILLIS = 300;

  private static final int KILLED = 128 + 9;

  /** A test that has ended so many JVMs is not run again. */
  private static final int MAX_DEATHS = 2;

  private final Launcher launcher;
  private final Environment environment;
  private final Messages.Setup setup;
  private Connection connection;
  private BitSet wanted = new BitSet();
  private @Nullable Result initialisation;
  private boolean retried;
  private boolean closed;

  /** By test, the results of its runs that have ended a JVM. */
  private final Map<Object, List<Result>> deaths = new HashMap<>();

  private static final class Connection implements Closeable {
    final Process process;
    final Supervisor supervisor;
    final DataInputStream in;
    final DataOutputStream out;

    /** Whether it has served another setup. */
    boolean used;

    volatile long askedNanos = System.nanoTime();
    volatile boolean waiting;
    boolean prepared;
    @Nullable Result halted;

    Connection(Launcher.Started started) {
      this.process = started.process();
      this.supervisor = started.supervisor();
      this.in = new DataInputStream(process.getInputStream());
      this.out = new DataOutputStream(process.getOutputStream());
      Thread.ofVirtual().start(this::watch);
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }

    private void watch() {
      while (process.isAlive()) {
        LockSupport.parkNanos(1_000_000_000);
        if (waiting && System.nanoTime() - askedNanos > MAX_SILENCE_NANOS) {
          process.destroyForcibly();
        }
      }
    }

    <T> T ask(Record message, Class<T> answer) throws IOException {
      Wire.send(out, message);
      return next(answer);
    }

    <T> T next(Class<T> answer) throws IOException {
      askedNanos = System.nanoTime();
      waiting = true;
      Object received = Wire.receive(in);
      waiting = false;
      if (received instanceof Messages.Halted(Result last)) {
        halted = last;
      }
      if (!answer.isInstance(received)) {
        throw new IOException("unexpected message");
      }
      return answer.cast(received);
    }
  }

  /** Starts the process without waiting for it. */
  public ChildJvm(Launcher launcher, Environment environment, Messages.Setup setup) {
    this.launcher = launcher;
    this.environment = environment;
    this.setup = setup;
    this.connection = connect(launcher, environment, setup);
  }

  private static Connection connect(
      Launcher launcher, Environment environment, Messages.Setup setup) {
    return launcher
        .tools()
        .take(launcher.kind(environment, setup.tests()), Connection.class)
        .orElseGet(() -> new Connection(launcher.start(environment, setup.tests())));
  }

  /** Takes a JVM again after {@link #close}. It loads the classes anew. */
  public void reopen() {
    if (closed) {
      connection = connect(launcher, environment, setup);
      closed = false;
    }
  }

  /** The run of the static initialiser of the class under test. */
  public Result initialisation() {
    prepare();
    return Objects.requireNonNull(initialisation);
  }

  /** Chooses the edges whose distances are reported. */
  public void want(BitSet edges) {
    wanted = edges;
    try {
      if (connection.prepared) {
        Wire.send(connection.out, new Messages.Wanted(edges));
      }
    } catch (IOException _) {
      restart();
    }
  }

  /** Runs a {@link Messages.Run} or a {@link Messages.RunTest}. */
  public Result run(Record request) {
    return runSome(List.of(request)).getFirst();
  }

  /**
   * Runs what the compiled tests so far have left for the end of their process, such as shutdown
   * hooks and cleaners. Returns the effects of that work.
   */
  public List<SideEffect> endSuite(long fuel) {
    Result result = send(List.of(new Messages.EndOfSuite(fuel))).getFirst();
    deaths.remove(new Messages.EndOfSuite(fuel));
    List<SideEffect> effects = new ArrayList<>(result.toleratedEffects());
    if (result.end() != End.RETURNED) {
      effects.add(new SideEffect("work that is left after the tests", result.detail()));
    }
    return effects;
  }

  /** Runs all requests, in as many JVMs as it takes. */
  public List<Result> runAll(List<? extends Record> requests) {
    List<Result> results = new ArrayList<>();
    while (results.size() < requests.size()) {
      results.addAll(runSome(requests.subList(results.size(), requests.size())));
    }
    return results;
  }

  /**
   * Runs requests up to the first that ends the JVM. They are sent together, because on a busy
   * machine each switch between the two processes takes longer than a run.
   */
  public List<Result> runSome(List<? extends Record> requests) {
    List<? extends Record> harmless =
        requests.stream()
            .takeWhile(it -> deaths.isEmpty() || !deaths.containsKey(testOf(it)))
            .toList();
    if (!harmless.isEmpty() || requests.isEmpty()) {
      return send(harmless);
    }
    Record suspect = requests.getFirst();
    return lastDeath(suspect).map(List::of).orElseGet(() -> send(List.of(suspect)));
  }

  /** How a test has ended its JVM, if it has done so too often. */
  private Optional<Result> lastDeath(Record request) {
    return Optional.ofNullable(deaths.get(testOf(request)))
        .filter(it -> it.size() >= MAX_DEATHS)
        .map(List::getLast);
  }

  private static Object testOf(Record request) {
    return request instanceof Messages.Run run ? run.calls() : request;
  }

  private List<Result> send(List<? extends Record> requests) {
    prepare();
    List<Result> results = new ArrayList<>();
    try {
      Wire.send(connection.out, new Messages.Batch(requests));
      while (results.size() < requests.size()) {
        results.add(connection.next(Result.class));
      }
    } catch (IOException _) {
      int code = exitCode();
      DebugLog.log("a run has ended JVM %d with %d", connection.process.pid(), code);
      if (code != ChildMain.THREADS_EXIT_CODE
          && connection.halted == null
          && requests.size() > results.size() + 1) {
        restart();
        Connection fresh = connection;
        while (results.size() < requests.size() && fresh.equals(connection)) {
          results.add(run(requests.get(results.size())));
        }
        return results;
      }
      if (code != ChildMain.THREADS_EXIT_CODE) {
        Result last = Objects.requireNonNullElse(connection.halted, lost(code));
        requests.stream()
            .skip(results.size())
            .limit(1)
            .forEach(it -> deaths.computeIfAbsent(testOf(it), _ -> new ArrayList<>()).add(last));
        results.add(last);
      }
      restart();
    }
    return results.isEmpty() && !requests.isEmpty() ? runSome(requests) : results;
  }

  /**
   * Runs a request, and again with other values of the clock, the defaults and the random sources
   * that it reads. Only in the western environments.
   *
   * @param budget for a whole suite; one request takes a quarter of what is left
   */
  public Variation.Outcome vary(Record request, Budget budget) {
    prepare();
    long millis = Math.max(MIN_VARIATION_MILLIS, budget.remainingMillis() / 4);
    try {
      return connection.ask(
          new Messages.Batch(List.of(new Variation(request, millis))), Variation.Outcome.class);
    } catch (IOException _) {
      int code = exitCode();
      DebugLog.log("a varied run has ended JVM %d with %d", connection.process.pid(), code);
      restart();
      return code == ChildMain.THREADS_EXIT_CODE
          ? vary(request, budget)
          : Variation.Outcome.of(lost(code));
    }
  }

  /** Loads all classes again, so that no state of earlier runs is left. */
  public void reload() {
    connection.used |= connection.prepared;
    connection.prepared = false;
  }

  /** Replaces the process. */
  public void restart() {
    connection.close();
    connection = new Connection(launcher.start(environment, setup.tests()));
  }

  private void prepare() {
    if (connection.prepared) {
      return;
    }
    try {
      launcher.check(connection.ask(setup, Messages.Ready.class), connection.supervisor);
    } catch (IOException _) {
      if (connection.used) {
        restart();
        prepare();
        return;
      }
      throw DiagnosticException.resources(
          "tool-killed",
          "a JVM for the code under test ended with code %d before it was ready"
              .formatted(exitCode()),
          "free some memory and run again");
    }
    connection.prepared = true;
    try {
      Wire.send(connection.out, new Messages.Wanted(wanted));
      if (setup.tests().isEmpty()) {
        initialisation =
            connection.ask(
                new Messages.Batch(List.of(new Messages.Run(List.of(), 0, -1))), Result.class);
      }
    } catch (IOException _) {
      initialisation = lost(exitCode());
    }
    // A library may refuse a second registration. The JVM has discarded its libraries now.
    if (connection.used
        && initialisation != null
        && initialisation.end() != End.RETURNED
        && !retried) {
      retried = true;
      reload();
      prepare();
    }
  }

  private int exitCode() {
    try {
      if (!connection.process.waitFor(2, TimeUnit.SECONDS)) {
        return KILLED;
      }
      return connection.process.exitValue();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return KILLED;
    }
  }

  private static Result lost(int code) {
    return code == Watchdog.EXIT_CODE || code == KILLED
        ? Result.lost(End.STOPPED, StopReasons.ENDLESS)
        : Result.lost(End.CRASHED, "crashes the JVM");
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (connection.waiting) {
      connection.close();
    } else {
      reload();
      launcher.tools().keep(launcher.kind(environment, setup.tests()), connection);
    }
  }
}
