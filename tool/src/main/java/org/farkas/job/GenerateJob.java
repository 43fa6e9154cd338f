package org.farkas.job;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.output.OutputFolder;
import org.farkas.model.DecisionModel;
import org.farkas.model.SourceFunction;

/** {@code farkas generate}: from a file and options to written suites. */
public final class GenerateJob {
  private final JobOptions options;
  private final Supplier<Subject> opener;
  private final List<ResultWriter> writers;
  private final UserInterface user;
  private final Budget whole;

  /** Units of which the user knows how they ended. */
  private final AtomicInteger reported = new AtomicInteger();

  /**
   * @param opener reads the source; throws a {@link DiagnosticException} if it cannot
   * @param writers make the files of each unit
   * @param whole cancelled when the user interrupts; units take slices of it
   */
  public GenerateJob(
      JobOptions options,
      Supplier<Subject> opener,
      List<ResultWriter> writers,
      UserInterface user,
      Budget whole) {
    this.options = options;
    this.opener = opener;
    this.writers = List.copyOf(writers);
    this.user = user;
    this.whole = whole;
  }

  /**
   * Does it all.
   *
   * @throws DiagnosticException if it can't even begin; what stops single units is told to the user
   *     and leaves the others alone
   */
  public ExitStatus run() {
    user.status("", "reading " + options.file());
    try (Subject subject = opener.get()) {
      if (whole.cancelled()) {
        user.note(Interruption.WITHOUT_RESULT);
        return ExitStatus.INTERRUPTED;
      }
      List<String> functions =
          UnitSelection.select(subject.model(), options.functions(), options.all());
      subject.check(functions);
      if (options.all()) {
        noteHeaderFunctions(subject.model(), functions);
      }
      List<OutputFolder> folders = functions.stream().map(this::folder).toList();
      if (folders.size() == 1) {
        folders.getFirst().check();
      } else {
        new OutputFolder(options.out(), "", true).check(); // an edited file stops only its function
      }
      functions.stream()
          .flatMap(function -> subject.remark(function).stream())
          .distinct()
          .forEach(user::note);
      ExitStatus status = ExitStatus.DECIDED;
      for (ExitStatus each : all(subject, functions, folders)) {
        status = status.and(each);
      }
      if (whole.cancelled()) {
        withoutResults(functions.size());
        return ExitStatus.INTERRUPTED;
      }
      return status;
    }
  }

  private void noteHeaderFunctions(DecisionModel model, List<String> chosen) {
    List<String> skipped =
        model.functions().stream()
            .filter(
                each -> each.defined() && !each.fromSystemHeader() && !chosen.contains(each.name()))
            .filter(each -> !each.helper())
            .map(SourceFunction::qualifiedName)
            .toList();
    if (!skipped.isEmpty()) {
      user.note(
          ("--all skips functions defined in headers (%s); name them"
                  + " with --function, or remove --all for a project run")
              .formatted(Suggestions.listing(skipped)));
    }
  }

  private void withoutResults(int functions) {
    int without = functions - reported.get();
    if (without > 0) {
      user.note(
          functions == 1
              ? Interruption.WITHOUT_RESULT
              : "interrupted: %d of %d functions have no result".formatted(without, functions));
    }
  }

  private OutputFolder folder(String function) {
    Path folder = options.out().resolve(function);
    return new OutputFolder(folder, options.origin(folder) + ":" + function, options.force());
  }

  private List<ExitStatus> all(
      Subject subject, List<String> functions, List<OutputFolder> folders) {
    UnitPipeline pipeline = new UnitPipeline(options.work().jobs());
    try (ExecutorService workers = Executors.newCachedThreadPool()) {
      List<Future<ExitStatus>> running = new ArrayList<>();
      for (int i = 0; i < functions.size(); i++) {
        String function = functions.get(i);
        OutputFolder folder = folders.get(i);
        UnitPipeline.Passage passage = pipeline.enter();
        running.add(
            workers.submit(
                () -> {
                  try (passage) {
                    return guarded(subject, function, folder, passage);
                  }
                }));
      }
      List<ExitStatus> results = new ArrayList<>();
      for (Future<ExitStatus> each : running) {
        results.add(result(each));
      }
      return results;
    }
  }

  private static ExitStatus result(Future<ExitStatus> running) {
    try {
      return running.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitStatus.INTERRUPTED;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a unit's work failed", e.getCause());
    }
  }

  private ExitStatus guarded(
      Subject subject, String function, OutputFolder folder, UnitPipeline.Passage passage) {
    if (whole.cancelled()) {
      return ExitStatus.INTERRUPTED;
    }
    try {
      folder.check();
      ExitStatus status = new UnitJob(subject, function, folder, writers, user, whole).run(passage);
      reported.incrementAndGet();
      return status;
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      if (Interruption.explains(e, whole)) {
        return ExitStatus.INTERRUPTED;
      }
      reported.incrementAndGet();
      passage.awaitDelivery();
      return user.failed(function, e);
    }
  }
}
