package org.farkas.jvm.search;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.jspecify.annotations.NullMarked;

/**
 * The exceptions that are neither declared nor thrown explicitly: the simplest test for each place
 * and type.
 */
@NullMarked
public final class Findings {
  /** The type of the finding that a run crashes the JVM. */
  public static final String CRASH = "JVM crash";

  private final Catalog catalog;
  private final SuppliedNulls nulls;
  private final SequencedMap<Key, Candidate> simplest = new LinkedHashMap<>();

  /** The type of an exception, and the innermost line of the unit that it passes. */
  public record Key(String type, int line, String method) {}

  public Findings(Catalog catalog) {
    this.catalog = catalog;
    this.nulls = new SuppliedNulls(catalog);
  }

  /** Whether a test ends in a way that its subject does not announce. */
  public boolean isFault(Candidate test) {
    return test.crashes()
        || test.thrown()
            .filter(
                thrown ->
                    thrown.fromNull()
                        || (!thrown.explicit()
                            && !isDeclared(thrown, test.sequence().steps().getLast().operation())))
            .isPresent();
  }

  /** Whether a test faults because of a null that it passes, or leaves in a field. */
  public boolean isMisuse(Candidate test) {
    return test.thrown().filter(thrown -> isFault(test) && nulls.cause(test, thrown)).isPresent();
  }

  /**
   * Whether a test itself causes its exception, so that it is no finding and covers nothing.
   *
   * @param nullArguments whether null arguments count as inputs; the null of a fake and an absent
   *     collaborator never do
   */
  boolean showsNothing(Candidate test, boolean nullArguments) {
    return isMisuse(test)
        && (!nullArguments || nulls.mayBeWiring(test, test.thrown().orElseThrow()));
  }

  /** Whether a test returns, or ends in an exception that a call announces. */
  public boolean isRegular(Candidate test) {
    Messages.Result result = test.result();
    return result != null
        && (result.end() == Messages.End.RETURNED
            || (result.end() == Messages.End.THREW
                && !test.sequence().steps().getLast().operation().hasElements()
                && !isFault(test)
                && !rejectsUnsetField(test)));
  }

  /** A check for null that no argument explains has met a half-built object. */
  private static boolean rejectsUnsetField(Candidate test) {
    return test.thrown()
            .filter(each -> each.type().equals(NullPointerException.class.getName()))
            .isPresent()
        && !test.sequence().passesNull();
  }

  /** A {@code throws Exception} does not announce unchecked exceptions. */
  private boolean isDeclared(Messages.Thrown thrown, Operation operation) {
    Class<?> type = catalog.find(thrown.type()).orElse(Throwable.class);
    boolean checked =
        !RuntimeException.class.isAssignableFrom(type) && !Error.class.isAssignableFrom(type);
    return operation.declaredExceptions().stream()
        .anyMatch(
            each ->
                each.isAssignableFrom(type)
                    && (checked || !each.isAssignableFrom(RuntimeException.class)));
  }

  /** The finding that a test shows, if its fault passes through the unit. */
  public Optional<Key> keyOf(Candidate test) {
    if (test.crashes()) {
      return catalog
          .entryPoints()
          .body(test.sequence().steps().getLast().operation())
          .map(
              method ->
                  new Key(
                      CRASH, method.lines().isEmpty() ? 0 : method.lines().first(), method.name()));
    }
    return test.thrown()
        .filter(_ -> isFault(test))
        .flatMap(thrown -> keyOf(thrown, catalog.unit()));
  }

  /**
   * Where a stack overflows is chance, so it is placed at the start of its first method in the
   * source.
   */
  public static Optional<Key> keyOf(Messages.Thrown thrown, ClassUnit unit) {
    Stream<Messages.Frame> frames =
        thrown.frames().stream().filter(each -> unit.classNames().contains(each.className()));
    if (thrown.type().equals(StackOverflowError.class.getName())) {
      Map<Messages.Frame, Long> counts =
          frames.collect(Collectors.groupingBy(each -> each, Collectors.counting()));
      frames =
          counts.keySet().stream()
              .filter(each -> counts.getOrDefault(each, 0L) > 2)
              .sorted(Comparator.comparingInt(Messages.Frame::line));
    }
    return frames
        .findFirst()
        .map(frame -> new Key(thrown.type(), Math.max(0, frame.line()), frame.method()));
  }

  void offer(Candidate test) {
    Comparator<Candidate> simpler =
        Comparator.<Candidate, Boolean>comparing(each -> each.sequence().passesNull())
            .thenComparingInt(each -> each.sequence().weight());
    keyOf(test).ifPresent(key -> simplest.merge(key, test, BinaryOperator.minBy(simpler)));
  }

  public SequencedMap<Key, Candidate> all() {
    return simplest;
  }
}
