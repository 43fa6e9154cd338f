package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.job.UserInterface;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.project.ProjectOptions;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/** What all libraries of a run share. */
@NullMarked
record LibraryContext(
    ProjectLayout layout,
    ProjectOptions options,
    Function<Path, ModuleOptions> optionsOf,
    EditableFiles files,
    UserInterface user,
    Budget whole,
    Path scratch) {

  /** Work in the scratch folder. */
  interface Task<T, R> {
    R run(T input) throws IOException;
  }

  Path root() {
    return layout.root();
  }

  Path tests() {
    return layout.resolve(ProjectLayout.TESTS);
  }

  Path newFolder() throws IOException {
    return Files.createTempDirectory(scratch, "library");
  }

  ModuleOptions of(ModuleSource source) {
    return optionsOf.apply(root().resolve(source.file()));
  }

  /** Runs a task for each input, on all processors. */
  <T, R> List<R> map(List<T> inputs, Task<T, R> task) {
    try (ExecutorService threads = Executors.newFixedThreadPool(options.cores())) {
      List<CompletableFuture<R>> running =
          inputs.stream()
              .map(it -> CompletableFuture.supplyAsync(() -> run(task, it), threads))
              .toList();
      return running.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  <T, R> R run(Task<T, R> task, T input) {
    try {
      if (whole.cancelled()) {
        throw LibraryProgram.failure("the run was interrupted");
      }
      return task.run(input);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }
}
