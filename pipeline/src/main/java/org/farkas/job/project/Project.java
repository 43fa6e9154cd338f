package org.farkas.job.project;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.base.Budget;
import org.farkas.job.ExitStatus;
import org.farkas.job.existing.Measurement;
import org.farkas.job.queue.QueuedFile;
import org.farkas.report.BuildReport;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.ProjectReport;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/** A code base as its language presents it to {@link ProjectJob}. */
@NullMarked
public interface Project {
  /** Whether the run tests only the functions or classes that the user has chosen. */
  default boolean isFiltered() {
    return false;
  }

  /** The folder from which the reports of its modules name source files. */
  Path root();

  /** Tries the suites of all modules together, and returns what remains of their results. */
  default List<Done> confirmed(List<Done> done) {
    return done;
  }

  /** The files whose suites keep a test that has failed in {@link #confirmed}. */
  default List<String> failingSuites() {
    return List.of();
  }

  /** Whether an earlier stage has written tests, so that every file may wait for a later run. */
  default boolean hasResults() {
    return false;
  }

  /**
   * The results of code that belongs to none of its modules. Called once, after these.
   *
   * @param lacksTime whether some modules were not opened for lack of time
   */
  default List<ModuleReport> otherModules(boolean lacksTime) {
    return List.of();
  }

  /** The modules in a fixed order. */
  List<Source> modules();

  /** The order in which the modules start. The report keeps that of {@link #modules}. */
  default Comparator<Source> runOrder() {
    return (_, _) -> 0;
  }

  /** Has a cluster read the modules, before they are opened to be {@linkplain Portable packed}. */
  default void readOn(Cluster cluster, Budget whole) {}

  /**
   * The code in scope that no module has targets for. Call it after the modules have run. The job
   * itself accounts for modules that fail or do not finish.
   */
  default List<Untested> untested() {
    return List.of();
  }

  /**
   * Whether the modules test all instances that the project makes of a {@link
   * org.farkas.report.SharedTarget#template}. Call it after the modules have run.
   *
   * @param failed the files of the modules without a result
   */
  default Predicate<String> testsAllInstances(Set<String> failed) {
    return _ -> false;
  }

  /**
   * Where its files and flags come from, and what is left out. Call it after the modules have run.
   */
  default BuildReport build() {
    return BuildReport.NONE;
  }

  /** What the project's own tests cover, if the options ask for that. */
  default Optional<Measurement> measurement() {
    return Optional.empty();
  }

  /**
   * The committed tests of files or classes that are gone, unless the user accepts their loss. Call
   * it after the modules have run.
   */
  default List<ModuleReport.Change> orphanedTests() {
    return List.of();
  }

  /** Writes what belongs to all modules together, such as build files. */
  default ExitStatus finish(ProjectReport report) {
    return ExitStatus.DECIDED;
  }

  /** A message without paths that depend on where the project lies. */
  default String portable(String message) {
    return message;
  }

  /** A source file or class, which gets one suite. */
  interface Source {
    /** Its path from the project's root, or the name of a class. */
    String file();

    /** Its share of a total budget, in any unit. */
    long weight();

    /** About how long it takes to compile it and its suite; 0 if its stored result is reused. */
    default long compileMillis() {
      return 0;
    }

    /** Whether it may be left to a later run, because no stored result needs to be checked. */
    default boolean mayWait() {
      return false;
    }

    /** Its result if there is no time to open it; empty if it has none then. */
    default Optional<Done> unopened() {
      return Optional.empty();
    }

    /**
     * Reads it. Modules are opened one at a time and in order, so the first one can claim shared
     * code.
     *
     * @return the rest of the work, which may run beside that of other modules
     */
    Opened open();

    /**
     * Does the part of {@link #open} that depends on no other source, while earlier ones are read.
     * Returns what releases its work if it is never opened.
     */
    default Runnable readAhead() {
      return () -> {};
    }
  }

  /** A module that is ready to be searched. */
  @FunctionalInterface
  interface Opened {
    /**
     * Searches and writes the module, and releases what it holds. It takes its time from the queue.
     */
    Done run(QueuedFile file);
  }

  /** An open module that another machine can run instead. */
  interface Portable extends Opened {
    /** Describes the work and releases what the module holds; {@link #run} is then not called. */
    Parcel pack();
  }

  /**
   * A finished module.
   *
   * @param report empty if it defines no function
   * @param status the worst problem that was reported to the user; not whether targets are open
   */
  record Done(Optional<ModuleReport> report, ExitStatus status) {}

  /** The suites that test whole libraries. */
  default List<LibraryReport> libraries() {
    return List.of();
  }
}
