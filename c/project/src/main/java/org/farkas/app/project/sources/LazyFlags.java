package org.farkas.app.project.sources;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Flags that are worked out when they are first read. So a file that is left out costs no time, and
 * an error in its command stops no other file.
 */
@NullMarked
final class LazyFlags extends AbstractList<String> {
  private final Supplier<List<String>> source;
  private @Nullable List<String> flags;

  LazyFlags(Supplier<List<String>> source) {
    this.source = source;
  }

  private synchronized List<String> flags() {
    if (flags == null) {
      flags = source.get();
    }
    return flags;
  }

  @Override
  public String get(int index) {
    return flags().get(index);
  }

  @Override
  public int size() {
    return flags().size();
  }
}
