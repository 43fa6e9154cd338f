package org.farkas.app.project.callees;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.ScratchFolder;
import org.farkas.app.project.scope.ProjectUsage;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.PlainBitcode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The files of a project that modules may call into. A file is compiled when a symbol is looked for
 * in it, once in a run. One that does not compile defines nothing. Safe for several threads.
 */
@NullMarked
public final class ProjectCode implements AutoCloseable {
  public final ProjectUsage usage;

  private final Path root;
  private final List<ModuleSource> files;
  private final int cores;
  private final Map<ModuleSource, FutureTask<Optional<CalleeFile>>> compiled =
      new ConcurrentHashMap<>();
  private final Supplier<DefinitionIndex> indexer;
  private @Nullable DefinitionIndex index;

  private volatile boolean missesHeaders;
  private @Nullable ScratchFolder scratch;

  /**
   * Reads nothing yet.
   *
   * @param cores how many files are compiled at a time
   */
  public ProjectCode(Path root, List<ModuleSource> files, int cores) {
    this(root, files, cores, () -> new DefinitionIndex(root, files));
  }

  ProjectCode(Path root, List<ModuleSource> files, int cores, Supplier<DefinitionIndex> indexer) {
    this.indexer = indexer;
    this.root = root;
    this.usage = new ProjectUsage(root);
    this.files = files;
    this.cores = cores;
  }

  public Path root() {
    return root;
  }

  public List<ModuleSource> files() {
    return files;
  }

  /** Whether some file has the text of an external function of this name. */
  public boolean hasFunction(String name) {
    return index().hasFunction(name);
  }

  /** The file that defines a function, if one of the likely ones does. */
  public Optional<ModuleSource> definer(String symbol) {
    return CppLinkPlan.isOfLibrary(symbol)
        ? Optional.empty()
        : index()
            .candidatesForCpp(symbol)
            .limit(3)
            .filter(
                it ->
                    compiled(it)
                        .filter(file -> file.symbols().functions().contains(symbol))
                        .isPresent())
            .findFirst();
  }

  synchronized DefinitionIndex index() {
    if (index == null) {
      index = indexer.get();
    }
    return index;
  }

  /** Compiles files in parallel, so that {@link #compiled} need not wait. */
  void compile(Collection<ModuleSource> some) {
    Deadline.check();
    List<ModuleSource> missing = some.stream().filter(each -> !compiled.containsKey(each)).toList();
    if (missing.size() > 1 && cores > 1) {
      try (ExecutorService pool = Executors.newFixedThreadPool(cores)) {
        missing.forEach(each -> pool.execute(() -> compiled(each)));
      }
    }
  }

  /** All modules share the result, so one whose budget ends does not stop a compilation. */
  Optional<CalleeFile> compiled(ModuleSource file) {
    Deadline.check();
    FutureTask<Optional<CalleeFile>> task =
        compiled.computeIfAbsent(
            file,
            _ -> new FutureTask<>(() -> Deadline.within(Optional.empty(), () -> compile(file))));
    task.run();
    try {
      return task.get();
    } catch (ExecutionException e) {
      DebugLog.failure("compiling the callees in " + file.file(), e);
      if (String.valueOf(e.getMessage()).contains("file not found")) {
        missesHeaders = true;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  private Optional<CalleeFile> compile(ModuleSource file) {
    DebugLog.log("compiling the callees in %s", file.file());
    List<String> flags = new GeneratedFrom(root).flags(file.flags());
    try {
      return Optional.of(
          new CalleeFile(file, PlainBitcode.of(root.resolve(file.file()), flags, scratch())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether a file has not compiled because it includes one that is not there. */
  public boolean missesHeaders() {
    return missesHeaders;
  }

  /** A folder that lasts until this is closed. */
  public synchronized Path scratch() {
    if (scratch == null) {
      scratch = ScratchFolder.create();
    }
    return scratch.path();
  }

  @Override
  public synchronized void close() {
    if (scratch != null) {
      scratch.close();
    }
  }
}
