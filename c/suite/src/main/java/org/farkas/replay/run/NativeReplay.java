package org.farkas.replay.run;

import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.replay.build.NativeProgram;
import org.farkas.testcase.DistanceRunner;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.SanitizedRun;
import org.farkas.testcase.fuzz.Fuzzer;
import org.farkas.testcase.observed.Recorder;
import org.farkas.trace.TraceReader;

/**
 * Runs input vectors on a native program through its fork server. If the server is lost (it was
 * killed from outside), it is started anew once per run.
 *
 * <p>A run that wrote over its own recorder, or jumped into the middle of a decision, ends as
 * {@code CRASHED} with code 0 and an empty trace marked as truncated.
 */
public final class NativeReplay implements NativeRunner, Fuzzer.Provider {
  private final NativeProgram program;
  private final ServerPool pool;
  private final ProgramAddresses symbols;
  private final TraceReader traces;
  private ReplayServer server;
  private InitialVariables initial;
  private Supplier<Optional<NativeProgram>> forSearches = Optional::empty;
  private Optional<NativeReplay> sanitized = Optional.empty();

  private boolean closed;

  /** Takes a server from a pool. */
  public NativeReplay(NativeProgram program, ServerPool pool) {
    this.program = program;
    this.pool = pool;
    this.symbols = ProgramAddresses.of(program);
    this.traces = new TraceReader(program.source());
    start();
  }

  /**
   * Starts a program's server.
   *
   * @param scratch an existing folder for working folders
   * @throws DiagnosticException category RESOURCES if it can't be started, or not be contained
   */
  public static NativeReplay start(NativeProgram program, ReplayOptions options, Path scratch) {
    try (ServerPool own = new ServerPool(options, scratch)) {
      return new NativeReplay(program, own);
    }
  }

  private void start() {
    server = pool.take(program);
    try {
      requireContainer(server.container(), pool.options());
    } catch (DiagnosticException e) {
      server.close();
      throw e;
    }
    InputVector nothing =
        new InputVector(
            new InputLayout("", List.of(), 0), List.of(), List.of(), List.of(), List.of());
    initial =
        new InitialVariables(
            symbols, server.initialVariables(), new RunAddresses(symbols, nothing));
  }

  /**
   * @throws DiagnosticException if the kernel can't contain runs and that was not allowed
   */
  static void requireContainer(ContainerReport container, ReplayOptions options) {
    if (!container.sufficient() && !options.allowUncontained()) {
      throw DiagnosticException.resources(
          "container-missing",
          "this kernel can't sandbox the code under test: no "
              + String.join(", no ", container.missing()),
          "run on a kernel that allows seccomp filters and resource limits, or allow it with"
              + " --allow-uncontained");
    }
  }

  /** Says how to get the build that measures branch distances, and returns this runner. */
  public NativeReplay measuringWith(Supplier<Optional<NativeProgram>> build) {
    forSearches = build;
    return this;
  }

  @Override
  public Optional<DistanceRunner> distances() {
    return forSearches.get().map(build -> new NativeDistances(build, pool));
  }

  @Override
  public Optional<Fuzzer> fuzzer() {
    return forSearches.get().map(build -> new NativeFuzzer(build, pool));
  }

  /** What stands around each run. */
  public ContainerReport container() {
    return server.container();
  }

  @Override
  public NativeRun run(InputVector inputs, long timeoutMillis) {
    RunAddresses addresses = new RunAddresses(symbols, inputs);
    byte[] message =
        new RunRequest(program, symbols, inputs, addresses).message(Math.max(1, timeoutMillis));
    return read(exchange(message, timeoutMillis), inputs, addresses);
  }

  /** Without a seccomp filter, the system calls that a test would make go unnoticed. */
  @Override
  public Optional<SanitizedRun> runSanitized(
      InputVector inputs, int variation, long timeoutMillis) {
    if (sanitized.isEmpty() && container().seccomp()) {
      sanitized = program.sanitized().get().map(build -> new NativeReplay(build, pool));
    }
    return sanitized.map(replay -> replay.runWithReport(inputs, variation, timeoutMillis));
  }

  private SanitizedRun runWithReport(InputVector inputs, int variation, long timeoutMillis) {
    RunAddresses addresses = new RunAddresses(symbols, inputs);
    MessageWriter request =
        new RunRequest(program, symbols, inputs, addresses)
            .appendTo(new MessageWriter().number(variation), timeoutMillis);
    MessageReader answer = exchange(request.message(), timeoutMillis);
    SanitizerReport report = new SanitizerReport(answer);
    return report.with(
        read(answer, inputs, addresses), program, inputs.layout().function(), addresses);
  }

  /** Makes the recordings of C++ tests, until this runner is closed. */
  public Recorder recorder() {
    return new NativeRecorder(this, program, symbols);
  }

  MessageReader exchange(byte[] message, long timeoutMillis) {
    try {
      return server.exchange(message, timeoutMillis);
    } catch (DiagnosticException _) {
      start();
      return server.exchange(message, timeoutMillis);
    }
  }

  private NativeRun read(MessageReader answer, InputVector inputs, RunAddresses addresses) {
    try {
      return new RunAnswer(program, symbols, addresses, initial, traces)
          .read(answer, inputs.layout().function());
    } catch (BufferUnderflowException e) {
      throw new DiagnosticException(
          Diagnostic.of(
              Category.UNSUPPORTED,
              "run-ends-too-soon",
              "the program ends before the function under test is called",
              "a function that runs before main (a constructor) must return"),
          e);
    }
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      sanitized.ifPresent(NativeReplay::close);
      pool.giveBack(program, server);
    }
  }
}
