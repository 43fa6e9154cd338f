package org.farkas.app.jvm.queue;

import java.util.Map;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.search.JavaStrategy;
import org.jspecify.annotations.NullMarked;

/** The search of a class that is ready to run, with its JVM. */
@NullMarked
public record OpenSearch(
    ClassSearch search, Goals goals, ChildJvm jvm, JavaStrategy strategy, TestSeeds seeds)
    implements AutoCloseable {
  /** Runs the whole search at once, and returns the tests by goal. */
  public Map<Integer, Evaluation<Candidate>> run(Budget budget) {
    try (var _ = Activity.SEARCH.start()) {
      search.use(budget);
      return search.run(strategy, seeds);
    }
  }

  @Override
  public void close() {
    jvm.close();
  }
}
