package org.farkas.rows;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Tries the first rows as text while the others are still being found. */
@NullMarked
public interface EarlyTrial extends AutoCloseable {
  EarlyTrial NONE =
      new EarlyTrial() {
        @Override
        public void start(List<Row> rows) {}

        @Override
        public Set<Integer> faultyOperations() {
          return Set.of();
        }

        @Override
        public void close() {}
      };

  /** Starts on some rows, and returns at once. */
  void start(List<Row> rows);

  /** Waits for the operations with which no row has passed. */
  Set<Integer> faultyOperations();

  @Override
  void close();
}
