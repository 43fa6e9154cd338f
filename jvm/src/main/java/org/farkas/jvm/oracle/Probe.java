package org.farkas.jvm.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/** A value that a test can look at, with the values that it leads to. */
@NullMarked
final class Probe {
  /** Where the value comes from. */
  enum Source {
    /** The last call returns it. */
    RESULT,
    /** It exists before the last call. */
    STATE,
    /** The last call passes it to a fake. */
    CALL
  }

  final Step step;
  final Source source;
  final int depth;

  /** Its position among the children of its parent. */
  private int rank;

  final List<Probe> children = new ArrayList<>();
  Expected after = new Expected.Missing();

  /** The value without the last call; only for {@link Source#STATE}. */
  Expected before = new Expected.Missing();

  /** Whether its children show all that it shows, so that it needs no assertion of its own. */
  boolean delegates;

  Probe(Step step, Source source, int depth) {
    this.step = step;
    this.source = source;
    this.depth = depth;
  }

  Probe add(Step child, Source childSource) {
    Probe probe = new Probe(child, childSource, depth + 1);
    probe.rank = children.size();
    children.add(probe);
    return probe;
  }

  int rank() {
    return rank;
  }

  /** Itself and all that it leads to, each before its children. */
  Stream<Probe> all() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(Probe::all));
  }

  boolean changed() {
    return source == Source.STATE && !(before.accepts(after) && after.accepts(before));
  }

  /** Whether it is a property such as {@code id} or {@code userId}. */
  boolean isKey() {
    return depth > 0 && step.operation().name().matches("id|\\w+Id");
  }

  /** Whether its step advances an iterator, so that no later step may be written without it. */
  boolean consumes() {
    return depth > 0 && step.operation().name().equals("next");
  }
}
