package org.farkas.strategy.explore;

import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;

/** Takes the items in the order of a queue. */
@NullMarked
record QueueSearcher<T extends Searcher.Item>(Queue<T> items) implements Searcher<T> {
  @Override
  public void add(T item) {
    items.add(item);
  }

  @Override
  public Optional<T> next() {
    while (!items.isEmpty()) {
      T item = items.poll();
      if (!item.taken()) {
        return Optional.of(item);
      }
    }
    return Optional.empty();
  }

  @Override
  public void reorder() {
    items.removeIf(Item::taken);
  }
}
