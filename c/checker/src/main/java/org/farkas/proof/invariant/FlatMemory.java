package org.farkas.proof.invariant;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.cfg.regions.Region;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.ir.Global;
import org.farkas.proof.value.Data;

/**
 * Memory in a stretch of code without loops: anything at first, then changed by a list of writes,
 * each under its guard. Addresses are numbers, within {@linkplain Region regions}.
 */
final class FlatMemory {
  private static final int MOST_COMPARED_CELLS = 64;
  private static final int MOST_TABLE_ENTRIES = 1_024;

  private final Data data;
  private final TermContext terms;
  private final MemoryRegions regions;
  private final List<Write> writes = new ArrayList<>();
  private final Map<Cell, Term> cells = new HashMap<>();
  private final Map<Term, Cell> meanings = new HashMap<>();

  /** So many bytes from an address on. */
  record Span(Region region, Term address, long bytes) {}

  /**
   * @param span empty for the whole region
   * @param value as wide as the span, or the byte that fills it; empty for anything
   */
  private record Write(Term guard, Region region, Optional<Span> span, Optional<Term> value) {}

  /** Contents that are not known: those at first (0), or what the write of that number left. */
  private record Cell(int write, Span span) {}

  FlatMemory(Data data, MemoryRegions regions) {
    this.data = data;
    this.terms = data.terms();
    this.regions = regions;
  }

  void write(Term guard, Span span, Optional<Term> value) {
    writes.add(new Write(guard, span.region(), Optional.of(span), value));
  }

  void forget(Term guard, Region region) {
    writes.add(new Write(guard, region, Optional.empty(), Optional.empty()));
  }

  /** It holds again what it held at first; later writes leave other unknown contents. */
  void undoWrites() {
    writes.replaceAll(
        each -> new Write(terms.bool(false), each.region(), each.span(), each.value()));
  }

  Term read(Span span) {
    Term result = cell(new Cell(0, span));
    for (int i = 0; i < writes.size(); i++) {
      Write write = writes.get(i);
      if (regions.mayOverlap(write.region(), span.region())) {
        result = terms.ite(write.guard(), behind(write, new Cell(i + 1, span), result), result);
      }
    }
    return result;
  }

  /** What a constant holds at an offset. */
  Term read(Span span, Global constant, Term offset) {
    int bytes = (int) span.bytes();
    Term result = read(span);
    long entries = offset.isConstant() ? 1 : constant.sizeBytes() / bytes;
    for (int i = 0; i < entries && entries <= MOST_TABLE_ENTRIES; i++) {
      int at = offset.isConstant() ? (int) offset.value() : i * bytes;
      Optional<BigInteger> value = constant.initialiser().flatMap(all -> all.number(at, bytes));
      if (value.isPresent()) {
        result =
            terms.ite(
                terms.eq(offset, data.offset(at)), terms.constant(8 * bytes, value.get()), result);
      }
    }
    return result;
  }

  private Term behind(Write write, Cell read, Term before) {
    if (write.span().isEmpty()) {
      return cell(read);
    }
    long size = write.span().get().bytes();
    long bytes = read.span().bytes();
    Term distance = Terms.difference(terms, read.span().address(), write.span().get().address());
    if (distance.isConstant()) {
      return at(write, Bits.signed(distance.value(), distance.widthBits()), read, before);
    }
    Term meets =
        terms.and(
            terms.make(Operator.SLT, data.offset(-bytes), distance),
            terms.make(Operator.SLT, distance, data.offset(size)));
    boolean fills =
        size >= bytes && write.value().filter(value -> value.widthBits() == 8).isPresent();
    Term asAtStart = terms.make(Operator.ULE, distance, data.offset(fills ? size - bytes : 0));
    return terms.ite(meets, terms.ite(asAtStart, at(write, 0, read, before), cell(read)), before);
  }

  /** Byte by byte, of a read that begins so many bytes behind the write. */
  private Term at(Write write, long distance, Cell read, Term before) {
    long size = write.span().orElseThrow().bytes();
    int width = before.widthBits();
    if (distance >= size || distance <= -read.span().bytes()) {
      return before;
    }
    if (distance == 0
        && 8 * size == width
        && write.value().filter(value -> value.widthBits() == width).isPresent()) {
      return write.value().get();
    }
    List<Term> bytes = new ArrayList<>();
    for (int low = 0; low < width; low += 8) {
      long index = distance + low / 8;
      if (index < 0 || index >= size) {
        bytes.add(terms.extract(before, low, 8));
      } else if (write.value().isPresent()) {
        Term value = write.value().get();
        bytes.add(terms.extract(value, (int) (8 * index % value.widthBits()), 8));
      } else {
        bytes.add(terms.extract(cell(read), low, 8));
      }
    }
    return bytes.stream()
        .reduce((low, high) -> terms.make(Operator.CONCAT, high, low))
        .orElseThrow();
  }

  private Term cell(Cell cell) {
    Term variable =
        cells.computeIfAbsent(cell, _ -> data.anything("memory", 8 * (int) cell.span().bytes()));
    meanings.put(variable, cell);
    return variable;
  }

  /** A condition, and that those of its cells which lie at one address hold the same. */
  Term withCongruence(Term condition) {
    Map<List<Object>, List<Term>> alike = new LinkedHashMap<>();
    for (Term part : Terms.reachable(List.of(condition), this::parts)) {
      Cell cell = meanings.get(part);
      if (cell != null) {
        alike
            .computeIfAbsent(
                List.of(cell.write(), cell.span().region(), cell.span().bytes()),
                _ -> new ArrayList<>())
            .add(part);
      }
    }
    Term result = condition;
    for (List<Term> some : alike.values()) {
      for (int i = 0; i < some.size() && i < MOST_COMPARED_CELLS; i++) {
        for (Term other : some.subList(0, i)) {
          Term distance = Terms.difference(terms, address(some.get(i)), address(other));
          result =
              terms.and(
                  result,
                  terms.or(
                      terms.not(terms.eq(distance, data.offset(0))), terms.eq(some.get(i), other)));
        }
      }
    }
    return result;
  }

  private List<Term> parts(Term term) {
    return meanings.containsKey(term) ? List.of(address(term)) : term.operands();
  }

  private Term address(Term cell) {
    return meanings.get(cell).span().address();
  }
}
