package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Background;
import org.farkas.base.Budget;
import org.farkas.base.Deadline;
import org.jspecify.annotations.NullMarked;

/**
 * The batches of a library while other threads read and compile them. A batch that has not started
 * by a limit is left out, and named. No C++ test may reach a missing function, so the tests hold
 * when such a batch joins in a later run.
 */
@NullMarked
final class ArrivingFiles implements AutoCloseable {
  /** If a processor has had no batch for so long, the library opens without the slow ones. */
  private static final long IDLE_MILLIS = 2_000;

  private static final long POLL_MILLIS = 20;

  /** Their slots, and those of the library's headers. */
  final SlotRanges slots;

  private final LibraryCompiler compiler;
  private final LibraryContext context;
  private final Limits limits;
  private final ExecutorService workers;
  private final AtomicInteger unfinishedTasks = new AtomicInteger();
  private final Set<ModuleSource> leftOut = ConcurrentHashMap.newKeySet();

  /** Those that no caller has taken yet. */
  private final List<Batch> coming = new ArrayList<>();

  private final List<Runnable> cleanUps = new ArrayList<>();
  private final List<ModuleSource> ordered = new ArrayList<>();

  private volatile boolean isClosed;

  /**
   * Until when a batch may start.
   *
   * @param reading after this, the batches that are read are compiled before further ones are read
   */
  record Limits(Budget reading, Budget joining) {}

  private record Batch(List<ModuleSource> sources, CompletableFuture<List<LibraryFile>> files) {}

  ArrivingFiles(LibraryContext context, Limits limits, int firstSlot) {
    this.context = context;
    this.limits = limits;
    this.compiler = new LibraryCompiler(context, Optional.of(limits.reading));
    this.slots = new SlotRanges(firstSlot);
    this.workers = Executors.newFixedThreadPool(context.options().cores());
  }

  /**
   * Starts on some sources, and returns the files that are compiled first. Bundled ones come last.
   *
   * @param opensEarly whether it may return while slow batches are still coming
   */
  List<LibraryFile> first(List<ModuleSource> sources, boolean opensEarly) {
    List<List<ModuleSource>> batches = batchesOf(sources);
    batches.forEach(ordered::addAll);
    List<CompletableFuture<Optional<List<LibraryCompiler.Read>>>> readings = new ArrayList<>();
    for (List<ModuleSource> each : batches) {
      boolean isFirst = readings.size() < context.options().cores();
      readings.add(
          start(
              _ ->
                  isFirst || !limits.reading.over()
                      ? Optional.of(compiler.read(each))
                      : Optional.empty()));
    }
    await(readings, () -> opensEarly);
    // The slots follow the order of the batches, so that a later run can reuse the objects.
    for (int i = 0; i < batches.size(); i++) {
      List<ModuleSource> batch = batches.get(i);
      coming.add(new Batch(batch, readings.get(i).thenCompose(it -> compiled(batch, it))));
    }
    await(coming.stream().map(Batch::files).toList(), () -> opensEarly && hasMarkedFile());
    return take();
  }

  private List<List<ModuleSource>> batchesOf(List<ModuleSource> sources) {
    FileBatches batches = new FileBatches(context);
    return Stream.of(false, true)
        .map(bundled -> sources.stream().filter(it -> isBundled(it) == bundled).toList())
        .flatMap(it -> batches.of(it).stream())
        .toList();
  }

  private boolean isBundled(ModuleSource source) {
    return context.sources().isBundled().test(context.root().resolve(source.file()));
  }

  private CompletableFuture<List<LibraryFile>> compiled(
      List<ModuleSource> batch, Optional<List<LibraryCompiler.Read>> read) {
    Optional<List<LibraryCompiler.Numbered>> numbered = read.map(it -> compiler.number(it, slots));
    // A bundled file has no marks, so its reading has cost little.
    boolean isBegun = read.isPresent() && !isBundled(batch.getFirst());
    return start(
        _ -> {
          if (isClosed || (!isBegun && limits.joining.over())) {
            leftOut.addAll(batch);
            return List.of();
          }
          List<LibraryFile> files = new ArrayList<>();
          for (LibraryCompiler.Numbered each :
              numbered.isPresent()
                  ? numbered.get()
                  : compiler.number(compiler.read(batch), slots)) {
            files.addAll(compiler.compile(each, slots));
          }
          return files;
        });
  }

  private <T> CompletableFuture<T> start(LibraryContext.Task<LibraryContext, T> task) {
    unfinishedTasks.incrementAndGet();
    return CompletableFuture.supplyAsync(
            () -> context.run(task, context), it -> workers.execute(Deadline.inherited(it)))
        .whenComplete((_, _) -> unfinishedTasks.decrementAndGet());
  }

  private boolean hasMarkedFile() {
    return coming.stream()
        .map(Batch::files)
        .filter(it -> it.state() == Future.State.SUCCESS)
        .anyMatch(it -> LibraryFile.endSlot(it.resultNow()) > 0);
  }

  /** Waits for some tasks, or only until a processor has been idle for a while. */
  private void await(List<? extends Future<?>> tasks, BooleanSupplier mayGoOn) {
    long busyMillis = context.whole().nowMillis();
    while (!tasks.stream().allMatch(Future::isDone)) {
      if (unfinishedTasks.get() >= context.options().cores()) {
        busyMillis = context.whole().nowMillis();
      } else if (context.whole().nowMillis() - busyMillis > IDLE_MILLIS
          && tasks.stream().anyMatch(Future::isDone)
          && mayGoOn.getAsBoolean()) {
        return;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
  }

  /** The sources of the batches that no caller has taken. */
  List<List<ModuleSource>> pending() {
    return coming.stream().map(Batch::sources).toList();
  }

  /** The files that have arrived since the last call. */
  List<LibraryFile> take() {
    List<Batch> arrived = coming.stream().filter(it -> it.files.isDone()).toList();
    coming.removeAll(arrived);
    List<LibraryFile> files =
        arrived.stream().flatMap(it -> Background.resultOf(it.files).stream()).toList();
    if (coming.isEmpty() && !leftOut.isEmpty()) {
      context
          .user()
          .note(
              "warning: there is no time to compile %s for the library tests; the next run adds them"
                  .formatted(
                      LibraryCompiler.names(
                          leftOut.stream()
                              .sorted(Comparator.comparing(ModuleSource::file))
                              .toList())));
      leftOut.clear();
    }
    return files;
  }

  /** Waits for all other files. */
  List<LibraryFile> rest() {
    await(coming.stream().map(Batch::files).toList(), () -> false);
    return take();
  }

  /** Ends some other work on the late files when these are closed. */
  void whenClosed(Runnable cleanUp) {
    cleanUps.add(cleanUp);
  }

  /** The order that the files have if none is late. */
  Comparator<LibraryFile> order() {
    return Comparator.comparingInt(it -> ordered.indexOf(it.source()));
  }

  /** Waits for the running compilers, so that they do not outlive their folders. */
  @Override
  public void close() {
    isClosed = true;
    await(coming.stream().map(Batch::files).toList(), () -> false);
    workers.close();
    cleanUps.forEach(Runnable::run);
  }
}
