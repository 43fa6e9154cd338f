package org.farkas.job.project;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.job.ExitStatus;
import org.farkas.job.Interruption;
import org.farkas.job.UserInterface;
import org.farkas.job.Version;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.queue.ProjectQueue;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.Untested;
import org.farkas.report.console.Style;
import org.farkas.report.json.ProjectJson;
import org.farkas.schedule.HeapWatch;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code farkas generate}: runs every source of a project, and judges them together. */
@NullMarked
public final class ProjectJob {
  /**
   * Open modules need memory, so only this many are open at a time, however many cores there are.
   */
  private static final int MAX_OPEN_MODULES = 4;

  /** In a shared queue, so many stay open if the memory allows it. */
  private static final int MAX_QUEUED_MODULES = 200;

  private final Project project;
  private final ProjectOptions options;
  private final UserInterface user;
  private final Budget whole;
  private final List<ProjectReport.Failure> failures =
      Collections.synchronizedList(new ArrayList<>());

  /** Set once a disk is full; the modules that are left then fail without being opened. */
  private final AtomicReference<@Nullable DiagnosticException> fullDisk = new AtomicReference<>();

  /** The files that the total budget has left no time to compile. */
  private final List<String> waiting = Collections.synchronizedList(new ArrayList<>());

  /** The same with those that have a result all the same. */
  private final Set<String> unopened = ConcurrentHashMap.newKeySet();

  private final Set<Diagnostic> clusterProblems = ConcurrentHashMap.newKeySet();

  public ProjectJob(Project project, ProjectOptions options, UserInterface user, Budget whole) {
    this.project = project;
    this.options = options;
    this.user = user;
    this.whole = whole;
  }

  /** What a run found, and how the command ends. */
  public record Outcome(ProjectReport report, ExitStatus status) {}

  /** Runs the project. A source that fails stops no other one. */
  public Outcome run() {
    List<Project.Done> done =
        project.confirmed(options.cluster().map(this::modulesOn).orElseGet(this::modules));
    Set<String> failed =
        Stream.concat(failures.stream().map(ProjectReport.Failure::file), unopened.stream())
            .collect(Collectors.toSet());
    List<ModuleReport> modules =
        SharedTargets.join(
            Stream.concat(
                    done.stream().flatMap(each -> each.report().stream()),
                    project.otherModules(!unopened.isEmpty()).stream())
                .toList(),
            project.testsAllInstances(failed).and(_ -> !whole.cancelled()));
    failures.sort(Comparator.comparing(ProjectReport.Failure::file));
    List<Untested> untested = untested(done);
    JustifiedCode code = new JustifiedCode(project.root(), modules, untested);
    JustificationHistory history = JustificationHistory.in(options.out());
    ProjectScope scope = new ProjectScope(modules, untested, justifications(code), code, history);
    if (!project.isFiltered() && !whole.cancelled()) {
      for (Justification each : scope.unused()) {
        user.note(
            "%s: warning: the justification for %s matches no open target of this run"
                .formatted(each.where(), each.subject()));
      }
    }
    ProjectReport report =
        new ProjectReport(
            Version.text(),
            options.criterion(),
            modules,
            List.copyOf(failures),
            scope.untested(),
            scope.refused(),
            scope.excused(),
            scope.justified(),
            scope.applied(),
            options.requirements(),
            whole.cancelled(),
            project.measurement().map(each -> each.run(options.onlyMeasures())),
            project.orphanedTests(),
            project.libraries(),
            project.build());
    if (!options.policy().acceptOnly().isEmpty() && !report.changes().isEmpty()) {
      user.note(
          "--accept-only %s does not accept the tests listed below"
              .formatted(String.join(", ", options.policy().acceptOnly())));
    }
    ExitCauses causes = new ExitCauses(report, project.failingSuites(), options.policy().checks());
    if (causes.status() == ExitStatus.OPEN) {
      user.exitCause(causes.message());
    }
    ExitStatus status =
        done.stream().map(Project.Done::status).reduce(causes.status(), ExitStatus::and);
    try {
      OutputFolder out = new OutputFolder(options.out(), "", true);
      out.store(OutputFile.text(ProjectJson.FILE_NAME, ProjectJson.write(report), true));
      if (!options.policy().checks()) {
        history.store(out, project.isFiltered());
      }
      status = status.and(project.finish(report));
    } catch (DiagnosticException e) {
      status = status.and(told("", e));
    }
    return new Outcome(report, whole.cancelled() ? ExitStatus.INTERRUPTED : status);
  }

  /** Comments are nearer to the code, so their reasons win. */
  private List<Justification> justifications(JustifiedCode code) {
    return Stream.concat(code.comments(user::note).stream(), options.justifications().stream())
        .toList();
  }

  private List<Project.Done> modules() {
    List<Project.Source> listed = project.modules();
    List<Project.Source> sources = listed.stream().sorted(project.runOrder()).toList();
    long weight = sources.stream().mapToLong(Project.Source::weight).sum();
    ProjectQueue queue = options.queue(whole, weight);
    List<QueuedFile> files =
        sources.stream()
            .map(it -> queue.add(it.weight(), queue.hasDeadline() ? it.compileMillis() : 0))
            .toList();
    noteShortBudget(queue.unopenedMillis());
    boolean together = !options.deterministic();
    // On one core, a second open module would only take memory.
    int alone = options.cores() == 1 ? 1 : Math.min(options.cores() + 1, MAX_OPEN_MODULES);
    Semaphore slots = new Semaphore(together ? MAX_QUEUED_MODULES : alone);
    List<CompletableFuture<Project.Done>> running = new ArrayList<>();
    boolean compiledAny = project.hasResults();
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ReadAhead ahead = new ReadAhead(sources, files, together ? options.cores() : 1)) {
      try {
        for (Project.Source source : sources) {
          if (together && (slots.availablePermits() == 0 || HeapWatch.isCrowded())) {
            queue.stopOpening();
            running.forEach(CompletableFuture::join);
          }
          slots.acquireUninterruptibly();
          QueuedFile file = files.get(running.size());
          queue.open(file);
          if (!together) {
            file.swept();
          }
          if (whole.cancelled()) {
            queue.close(file);
            break;
          }
          user.status(source.file(), queue.status("reading " + source.file()));
          ahead.reach(running.size());
          boolean mayWait = compiledAny && source.mayWait();
          if (mayWait) {
            file.allowWaiting();
          }
          boolean waits = mayWait && file.isTooLateToOpen();
          compiledAny |= source.mayWait();
          Project.Opened opened = waits ? leftToLaterRun(source) : open(source, file);
          running.add(
              CompletableFuture.supplyAsync(() -> finish(source, opened, file), threads)
                  .whenComplete(
                      (_, _) -> {
                        queue.close(file);
                        slots.release();
                      }));
        }
      } finally {
        queue.stopOpening();
      }
    }
    return inOrder(listed, sources, running);
  }

  private static List<Project.Done> inOrder(
      List<Project.Source> listed,
      List<Project.Source> sources,
      List<CompletableFuture<Project.Done>> running) {
    IdentityHashMap<Project.Source, Project.Done> done = new IdentityHashMap<>();
    for (int i = 0; i < running.size(); i++) {
      done.put(sources.get(i), running.get(i).join());
    }
    return listed.stream()
        .map(
            it -> done.getOrDefault(it, new Project.Done(Optional.empty(), ExitStatus.INTERRUPTED)))
        .toList();
  }

  private void noteShortBudget(long compileMillis) {
    if (!project.hasResults()
        && compileMillis
            > Math.max(options.askedMillis(), options.totalMillis().orElse(Long.MAX_VALUE))) {
      user.note(
          ("warning: compiling alone takes about %s, which is more than --total-budget. The run may"
               + " take longer, or leave files to the next run; give it more time, or choose files"
               + " with --include")
              .formatted(Style.duration(compileMillis)));
    }
  }

  private Project.Opened leftToLaterRun(Project.Source source) {
    unopened.add(source.file());
    return _ ->
        source
            .unopened()
            .orElseGet(
                () -> {
                  waiting.add(source.file());
                  return new Project.Done(Optional.empty(), ExitStatus.DECIDED);
                });
  }

  /** Modules are opened here and in order, so that they claim and reuse as in a local run. */
  private List<Project.Done> modulesOn(Supplier<Cluster> machines) {
    List<Project.Source> listed = project.modules();
    List<Project.Source> sources = listed.stream().sorted(project.runOrder()).toList();
    long weight = sources.stream().mapToLong(Project.Source::weight).sum();
    ProjectQueue queue = options.queue(whole, weight);
    List<CompletableFuture<Project.Done>> done = new ArrayList<>();
    try (Cluster cluster = machines.get()) {
      project.readOn(cluster, whole);
      for (Project.Source source : sources) {
        if (whole.cancelled()) {
          break;
        }
        user.status(
            source.file(),
            "preparing file %d of %d: %s"
                .formatted(done.size() + 1, sources.size(), source.file()));
        QueuedFile file = queue.add(source.weight(), 0);
        done.add(
            send(source, open(source, file), cluster, options.weightOfAskedTime(weight))
                .thenApply(opened -> finish(source, opened, file))
                .whenComplete((_, _) -> queue.close(file)));
        user.finished(source.file());
      }
      cluster.run(whole);
    }
    return inOrder(listed, sources, done);
  }

  private CompletableFuture<Project.Opened> send(
      Project.Source source, Project.Opened opened, Cluster cluster, long totalWeight) {
    try {
      return opened instanceof Project.Portable portable
          ? cluster.add(source, portable.pack(), totalWeight)
          : CompletableFuture.completedFuture(opened);
    } catch (RuntimeException e) {
      return CompletableFuture.completedFuture(_ -> failed(source, e));
    }
  }

  private Project.Opened open(Project.Source source, QueuedFile file) {
    try {
      DiagnosticException full = fullDisk.get();
      if (full != null) {
        throw full;
      }
      DebugLog.log("opening %s", source.file());
      Project.Opened opened = file.call(Rank.COMPILING, source::open);
      DebugLog.log("opened %s", source.file());
      return opened;
    } catch (Deadline.Passed _) {
      return leftToLaterRun(source);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      Project.Done failed = failed(source, e);
      return _ -> failed;
    }
  }

  private Project.Done finish(Project.Source source, Project.Opened opened, QueuedFile file) {
    try {
      return opened.run(file);
    } catch (Deadline.Passed _) {
      return file.hasResults() ? failed(source, undelivered()) : leftToLaterRun(source).run(file);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      return failed(source, e);
    } finally {
      DebugLog.log("finished %s", source.file());
      user.finished(source.file());
    }
  }

  private static DiagnosticException undelivered() {
    return new DiagnosticException(
        Diagnostic.of(
            Category.RESOURCES,
            "tool-killed",
            "its tests are lost, because building them took far longer than --total-budget allows",
            "run the command again with a larger --total-budget"));
  }

  private Project.Done failed(Project.Source source, Throwable failure) {
    if (Interruption.explains(failure, whole)) {
      return new Project.Done(Optional.empty(), ExitStatus.INTERRUPTED);
    }
    ProjectReport.Failure entry =
        failure instanceof DiagnosticException known
            ? new ProjectReport.Failure(
                source.file(),
                known.diagnostic().code(),
                project.portable(known.diagnostic().message()))
            : new ProjectReport.Failure(
                source.file(), "internal", project.portable(failure.toString()));
    failures.add(entry);
    ExitStatus status = told(source.file(), failure);
    // A justification accepts what is wrong with a file, not what the machine lacks.
    boolean excused =
        status != ExitStatus.RESOURCES
            && options.justifications().stream().anyMatch(each -> each.matches(entry.untested()));
    return new Project.Done(Optional.empty(), excused ? ExitStatus.DECIDED : status);
  }

  /**
   * Reports a failure. A full disk or a broken cluster is no fault of a file, and is reported once.
   */
  private ExitStatus told(String file, Throwable failure) {
    if (failure instanceof DiagnosticException known) {
      Diagnostic problem = known.diagnostic();
      boolean disk = problem.code().equals(FullDisk.CODE);
      if (disk || problem.code().startsWith(Cluster.CODE_PREFIX)) {
        boolean first = disk ? fullDisk.compareAndSet(null, known) : clusterProblems.add(problem);
        return first ? user.failed("", known) : ExitStatus.of(problem.category());
      }
    }
    return user.failed(file, failure);
  }

  /** Adds the modules without a result to what the project knows to be untested. */
  private List<Untested> untested(List<Project.Done> done) {
    List<Untested> all = new ArrayList<>(project.untested());
    failures.forEach(each -> all.add(each.untested()));
    waiting.stream().sorted().map(Untested::waiting).forEach(all::add);
    List<Project.Source> sources = project.modules();
    for (int i = 0; i < sources.size(); i++) {
      if (done.get(i).report().isEmpty() && done.get(i).status() == ExitStatus.INTERRUPTED) {
        all.add(Untested.ofFile(sources.get(i).file(), "the run was interrupted"));
      }
    }
    return all;
  }
}
