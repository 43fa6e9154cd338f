package org.farkas.job.project;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/** Runs the modules of a project on other machines. */
@NullMarked
public interface Cluster extends AutoCloseable {
  /** Starts the codes of errors that are about the cluster and not about one module. */
  String CODE_PREFIX = "spark-";

  /** The code of the error for a task that crashed in every attempt. */
  String CRASHED = "task-crashed";

  /**
   * Work that writes nothing, such as reading a module.
   *
   * @param file names it in messages
   * @param work what to do, in the terms of the file's language
   * @param size grows with the expected time
   */
  record Query(String file, Record work, long size) {}

  /**
   * Names files that all machines get, by their absolute paths. Call it before {@link #ask}. They
   * are listed only if there is work for the machines.
   */
  void share(Supplier<Collection<Path>> files);

  /**
   * Runs queries and waits for them.
   *
   * @return for each query, what gives its result as JSON or throws its failure
   */
  List<Supplier<String>> ask(List<Query> queries, Budget whole);

  /**
   * Adds a module.
   *
   * @return what stores the module's result or throws its failure; completed by {@link #run}
   */
  CompletableFuture<Project.Opened> add(Project.Source source, Parcel parcel, long totalWeight);

  /** Runs all modules. Each is completed in the calling thread when its result arrives. */
  void run(Budget whole);

  @Override
  void close();
}
