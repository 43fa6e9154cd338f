package org.farkas.job.project;

import java.util.concurrent.CompletableFuture;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/** Runs the modules of a project on other machines. */
@NullMarked
public interface Cluster extends AutoCloseable {
  /** Starts the codes of errors that are about the cluster and not about one module. */
  String CODE_PREFIX = "spark-";

  /**
   * Adds a task.
   *
   * @return what stores the task's result or throws its failure; completed by {@link #run}
   */
  CompletableFuture<Project.Opened> add(Project.Source source, Parcel parcel, long totalWeight);

  /** Runs all tasks. Each is completed in the calling thread when its result arrives. */
  void run(Budget whole);

  @Override
  void close();
}
