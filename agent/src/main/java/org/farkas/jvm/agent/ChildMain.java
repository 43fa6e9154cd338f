package org.farkas.jvm.agent;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.farkas.jvm.agent.ambient.AmbientReads;
import org.farkas.jvm.agent.container.Container;
import org.farkas.jvm.agent.inputs.Printed;
import org.jspecify.annotations.NullMarked;

/** The main class of a child JVM. It answers {@link Messages} on its standard streams. */
@NullMarked
public final class ChildMain {
  /** The exit code of a JVM that earlier runs have spoilt, as by leaving too many threads. */
  public static final int THREADS_EXIT_CODE = 76;

  /** The system property of a JVM whose JDK is patched to report {@link AmbientReads}. */
  public static final String PATCH_PROPERTY = "farkas.patch";

  /** The system property that makes a search avoid classes whose initialisers have effects. */
  public static final String AVOID_EFFECTS_PROPERTY = "farkas.avoidEffects";

  /** The number of frames that a stack trace has at most. */
  public static final int MAX_STACK_DEPTH = 128;

  private static final int MAX_THREADS = 64;
  private static final long INITIALISER_FUEL = 1_000_000;

  /** Whether the next request needs a new JVM. */
  private static boolean spoilt;

  private ChildMain() {}

  /** The arguments are the name of the supervisor's socket, and further readable paths. */
  public static void main(String[] arguments) {
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in)));
    DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
    try {
      serve(arguments[0], List.of(arguments[1].split(File.pathSeparator)), in, out);
    } catch (IOException _) {
      Runtime.getRuntime().halt(0); // Farkas has closed the pipe
    }
  }

  private static void serve(
      String supervisor, List<String> ofTools, DataInputStream in, DataOutputStream out)
      throws IOException {
    Messages.Setup setup = (Messages.Setup) Wire.receive(in);
    List<String> readable = new ArrayList<>(setup.classPath());
    readable.addAll(ofTools);
    Messages.Ready ready = new Messages.Ready(Container.enter(readable, supervisor));
    if (!ready.missingProtection().contains(Container.NOTIFICATIONS)) {
      Effects.observe();
    }
    Wire.send(out, ready);

    System.setIn(
        setup.tests().isEmpty() ? new Guards.ForbiddenInput() : InputStream.nullInputStream());
    System.setOut(new PrintStream(Printed.OUTPUT, false, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    SubjectLoader.open(setup);
    if (!setup.tests().isEmpty()) {
      SubjectLoader.loadTestLibraries(setup);
    }
    Watchdog watchdog = new Watchdog(message -> sendLast(out, message));
    Thread.ofPlatform().daemon().start(watchdog);
    OtherMachine.disguise();
    Aftermath.begin();
    boolean patched = Boolean.getBoolean(PATCH_PROPERTY);
    CleanJvm clean = new CleanJvm();
    while (true) {
      if (patched) {
        AmbientReads.activate(
            setup.clockShiftMillis(), SubjectLoader::isOwn, OtherMachine.propertiesOfProject());
      }
      try (SubjectLoader loader = SubjectLoader.next(setup)) {
        setup = serve(setup, loader, watchdog, in, out);
      }
      if (spoilt || !clean.restore()) {
        Runtime.getRuntime().halt(THREADS_EXIT_CODE);
      }
      Wire.send(out, ready);
    }
  }

  /** Answers the requests for one setup, and returns the next one. */
  private static Messages.Setup serve(
      Messages.Setup setup,
      SubjectLoader loader,
      Watchdog watchdog,
      DataInputStream in,
      DataOutputStream out)
      throws IOException {
    Distances.prepare(setup);
    Faults.prepare(setup);
    Thread.currentThread().setContextClassLoader(loader);
    Invoker invoker = new Invoker(loader, setup.topClass());
    VariedRuns varied =
        new VariedRuns(
            loader, watchdog, (request, classes) -> run(request, setup, classes, invoker));
    while (true) {
      Object message = Wire.receive(in);
      if (message instanceof Messages.Setup next) {
        return next;
      }
      if (message instanceof Messages.Wanted wanted) {
        Distances.want(wanted.edges());
        continue;
      }
      for (Record request : ((Messages.Batch) message).requests()) {
        if (spoilt || Thread.activeCount() > MAX_THREADS) {
          out.flush();
          Runtime.getRuntime().halt(THREADS_EXIT_CODE);
        }
        if (request instanceof Variation variation) {
          Wire.send(out, varied.of(variation.request(), variation.millis()));
        } else if (request instanceof Messages.EndOfSuite end) {
          Wire.append(out, endSuite(end, setup, watchdog));
        } else {
          watchdog.toggle();
          Messages.Result result =
              request instanceof Messages.Mutated mutated
                  ? runMutated(mutated, setup, loader, invoker)
                  : run(request, setup, loader, invoker).finish();
          watchdog.toggle();
          Wire.append(out, result);
        }
        // A library may remember the refusal, and hide the attempt of the next test.
        spoilt |=
            Effects.takeRefused()
                && !setup.tests().isEmpty()
                && !(request instanceof Messages.Mutated);
      }
      out.flush();
    }
  }

  private static Messages.Result endSuite(
      Messages.EndOfSuite end, Messages.Setup setup, Watchdog watchdog) {
    Runner runner = new Runner(setup, end.fuel());
    Aftermath.collectGarbage();
    watchdog.toggle();
    spoilt = Aftermath.ofSuite();
    Messages.Result result = runner.finish();
    watchdog.toggle();
    return result;
  }

  private static void sendLast(DataOutputStream out, Messages.Halted message) {
    try {
      Wire.send(out, message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Messages.Result runMutated(
      Messages.Mutated mutated, Messages.Setup setup, SubjectLoader loader, Invoker invoker)
      throws IOException {
    MutantSwitch.activate(mutated.mutant());
    if (mutated.request() instanceof Messages.RunTest) {
      try (SubjectLoader fresh = new SubjectLoader(setup)) {
        Thread.currentThread().setContextClassLoader(fresh);
        return run(mutated.request(), setup, fresh, invoker).finish();
      }
    }
    Runner runner = run(mutated.request(), setup, loader, invoker);
    // Restoring static state may call the subject.
    MutantSwitch.activate(Messages.Mutated.ORIGINAL);
    return runner.finish();
  }

  /** A run without calls initialises the class under test. */
  private static Runner run(
      Object message, Messages.Setup setup, SubjectLoader loader, Invoker invoker) {
    if (message instanceof Messages.RunTest test) {
      Runner runner = new Runner(setup, test.fuel());
      runner.test(test, loader);
      return runner;
    }
    if (message instanceof Messages.Run run && !run.calls().isEmpty()) {
      Runner runner = new Runner(setup, run.fuel());
      runner.candidate(run, invoker);
      return runner;
    }
    Runner runner = new Runner(setup, INITIALISER_FUEL);
    StaticState.watch(loader);
    runner.attempt(() -> Class.forName(setup.topClass(), true, loader));
    return runner;
  }
}
