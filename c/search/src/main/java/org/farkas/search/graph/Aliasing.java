package org.farkas.search.graph;

import java.util.Collections;
import java.util.function.Supplier;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;

/**
 * What a read gives behind a write. Accesses to regions that cannot overlap do not meet; otherwise
 * addresses are numbers.
 */
public final class Aliasing {
  private final Vocabulary words;
  private final TermContext terms;
  private final MemoryRegions regions;

  Aliasing(Vocabulary words, MemoryRegions regions) {
    this.words = words;
    this.terms = words.terms();
    this.regions = regions;
  }

  /** Whether a write may change what a read gives. */
  public boolean mayMeet(Write write, Vocabulary.Read read) {
    if (!regions.mayOverlap(write.region(), read.region())) {
      return false;
    }
    return !(write instanceof Write.Span span) || !apart(span, read).isTrue();
  }

  /** How many bytes behind the write's start the read begins. */
  Term distance(Write.Span write, Vocabulary.Read read) {
    return Terms.difference(terms, read.address(), write.address());
  }

  /** When they share no byte. */
  Term apart(Write.Span write, Vocabulary.Read read) {
    Term last = terms.make(Operator.ADD, distance(write, read), offset(read.bytes() - 1));
    return terms.make(Operator.ULE, offset(write.bytes() + read.bytes() - 1), last);
  }

  /**
   * What is read behind a write, however memory is shared.
   *
   * @param before what the same read gives before it
   */
  public Term behind(Write write, Vocabulary.Read read, Supplier<Term> before) {
    if (!mayMeet(write, read)) {
      return before.get();
    }
    if (!(write instanceof Write.Span span)) {
      return words.unknown(8 * read.bytes());
    }
    Term distance = distance(span, read);
    if (distance.isConstant()) {
      return overlapping(span, read, words.signed(distance.value()), before);
    }
    Term otherwise = terms.ite(apart(span, read), before.get(), words.unknown(8 * read.bytes()));
    if (span.bytes() < read.bytes()) {
      return otherwise;
    }
    Term alike =
        fills(span)
            ? terms.make(Operator.ULE, distance, offset(span.bytes() - read.bytes()))
            : terms.eq(distance, offset(0));
    return terms.ite(alike, part(span, 0, read.bytes()), otherwise);
  }

  /** The same where they are known to overlap, at some distance. */
  Term overlapping(Write.Span write, Vocabulary.Read read, long distance, Supplier<Term> before) {
    int from = (int) Math.max(0, -distance);
    int to = (int) Math.min(read.bytes(), write.bytes() - distance);
    Term result = part(write, distance + from, to - from);
    if (to - from == read.bytes()) {
      return result;
    }
    Term old = before.get();
    if (from > 0) {
      result = terms.make(Operator.CONCAT, result, terms.extract(old, 0, 8 * from));
    }
    return to == read.bytes()
        ? result
        : terms.make(Operator.CONCAT, terms.extract(old, 8 * to, 8 * (read.bytes() - to)), result);
  }

  private static boolean fills(Write.Span write) {
    return write.value().filter(value -> value.widthBits() < 8 * write.bytes()).isPresent();
  }

  private Term part(Write.Span write, long offset, int bytes) {
    if (write.value().isEmpty()) {
      return words.unknown(8 * bytes);
    }
    Term value = write.value().get();
    return fills(write)
        ? Collections.nCopies(bytes, value).stream()
            .reduce((high, low) -> terms.make(Operator.CONCAT, high, low))
            .orElseThrow()
        : terms.extract(value, 8 * (int) offset, 8 * bytes);
  }

  private Term offset(long bytes) {
    return terms.constant(words.pointerBits(), bytes);
  }
}
