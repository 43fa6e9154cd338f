package org.farkas.exec.observe;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How a run has used memory.
 *
 * @param read by the id of an input object; only its first few parts
 * @param written in the same way
 * @param functions those that have accessed an input
 * @param overaligned the objects that it accesses with more alignment than their types give
 * @param registers the writes to device registers, in order; empty if a test cannot list them
 * @param errorNumber what the code itself has left in {@code errno}, or 0
 */
@NullMarked
public record Accesses(
    Map<Integer, Set<Span>> read,
    Map<Integer, Set<Span>> written,
    Set<String> functions,
    Set<Integer> overaligned,
    List<Write> registers,
    int errorNumber) {
  public static final Accesses NONE =
      new Accesses(Map.of(), Map.of(), Set.of(), Set.of(), List.of(), 0);

  /** The most writes that a test lists; see {@code farkas_accesses.c}. */
  public static final int MAX_WRITES = 24;

  public record Span(long offset, long bytes) {}

  public record Write(int object, Span span, long value) {}

  public Stream<Span> of(int object) {
    return Stream.of(read, written).flatMap(it -> it.getOrDefault(object, Set.of()).stream());
  }

  /** The state after a call shows a single write. */
  public boolean hasOrder() {
    return registers.size() > 1;
  }
}
