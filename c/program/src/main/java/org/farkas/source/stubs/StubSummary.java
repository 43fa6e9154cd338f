package org.farkas.source.stubs;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What is known of a function that a stub replaces. A summary guides tests and findings; no proof
 * depends on it. Parameters are numbered from 0.
 */
@NullMarked
public record StubSummary(List<Fact> facts) {
  /** Nothing is known. */
  public static final StubSummary NONE = new StubSummary(List.of());

  /** In place of a parameter's number: the result. */
  public static final int RESULT = -1;

  /** In place of a parameter's number: there is no such parameter. */
  public static final int ABSENT = -2;

  public StubSummary {
    facts = List.copyOf(facts);
  }

  public static StubSummary of(Fact... facts) {
    return new StubSummary(List.of(facts));
  }

  public <F extends Fact> Stream<F> all(Class<F> kind) {
    return facts.stream().filter(kind::isInstance).map(kind::cast);
  }

  public <F extends Fact> Optional<F> first(Class<F> kind) {
    return all(kind).findFirst();
  }

  public boolean has(Fact fact) {
    return facts.contains(fact);
  }

  /** Whether a call for which a test plans nothing allocates, frees or aborts. */
  public boolean acts() {
    return allocatesOrReleases() || has(new FailsAssertion());
  }

  public boolean allocatesOrReleases() {
    return first(Allocates.class).isPresent() || first(Releases.class).isPresent();
  }

  /** These facts, and those of a weaker summary whose kinds this one lacks. */
  public StubSummary orElse(StubSummary weaker) {
    Stream<Fact> added = weaker.facts.stream().filter(fact -> first(fact.getClass()).isEmpty());
    return new StubSummary(Stream.concat(facts.stream(), added).toList());
  }

  /** One property of a function. */
  public sealed interface Fact {}

  /**
   * Returns NULL or a new block.
   *
   * @param size the parameter with the number of bytes
   * @param count the parameter that multiplies the size, as in {@code calloc}, or {@link #ABSENT}
   * @param old the parameter with the block whose contents are kept, as in {@code realloc}, or
   *     {@link #ABSENT}
   */
  public record Allocates(int size, int count, int old, boolean zeroed) implements Fact {}

  /** Frees the block that a parameter points to. */
  public record Releases(int parameter) implements Fact {}

  /** Never returns NULL. */
  public record NeverNull() implements Fact {}

  /**
   * Returns one of these numbers. Negative numbers are sign-extended. A function that returns a
   * pointer returns an object, or the first number in place of NULL, as {@code mmap} does.
   */
  public record ReturnsOneOf(List<Long> values) implements Fact {
    public ReturnsOneOf {
      values = List.copyOf(values);
    }
  }

  /**
   * Returns a number of at least {@code least}.
   *
   * @param atMost the parameter that the result does not exceed, or {@link #ABSENT}
   */
  public record ReturnsRange(long least, int atMost) implements Fact {}

  /** How the result shows success. Without this fact, it is guessed from the result's type. */
  public record Succeeds(Success when) implements Fact {}

  /** The results that mean success. For a pointer, zero is NULL. */
  public enum Success {
    ALWAYS,
    ZERO,
    NOT_ZERO,
    NOT_NEGATIVE,
    POSITIVE
  }

  /** A call that fails sets {@code errno}. */
  public record SetsErrno() implements Fact {}

  /** A call that succeeds writes through a parameter; a pointer that it writes is not NULL. */
  public record WritesOutput(int parameter) implements Fact {}

  /** Writes nothing through a parameter, although its type allows that. */
  public record OnlyReads(int parameter) implements Fact {}

  /** A pointer that a call derives from another one. A test chooses the offset between them. */
  public sealed interface DerivedPointer extends Fact {}

  /**
   * Gives a pointer into a buffer of the caller.
   *
   * @param pointer {@link #RESULT}, or the parameter through which the pointer is written
   * @param buffer the parameter that points into the buffer; if it equals {@code pointer}, the
   *     function advances a cursor such as {@code const uint8_t **p}
   */
  public record PointsInto(int pointer, int buffer) implements DerivedPointer {}

  /**
   * Makes a pointer member of a structure point into an array member of the same structure.
   *
   * @param structure {@link #RESULT}, or the parameter that points to the structure
   */
  public record PointsIntoItself(int structure, String pointer, String array)
      implements DerivedPointer {}

  /** Reports a failed assertion or a fatal error, and does not return. */
  public record FailsAssertion() implements Fact {}

  /** Of the variables that the tested file shares with others, it sets only these. */
  public record SetsOnly(List<String> variables) implements Fact {}
}
