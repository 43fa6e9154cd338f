package org.farkas.proof.value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Type;
import org.farkas.proof.value.Datum.Lead;
import org.farkas.proof.value.Datum.Members;
import org.farkas.proof.value.Datum.Number;
import org.farkas.proof.value.Datum.Pointer;

/** Makes, converts and merges {@link Datum}s. */
public final class Data {

  private static final int MOST_UNKNOWN = 40;

  private final TermContext terms;
  private final Map<Place, Term> addresses = new HashMap<>();
  private final int pointerBits;
  private int variables;

  public Data(TermContext terms, int pointerBytes) {
    this.terms = terms;
    this.pointerBits = Byte.SIZE * pointerBytes;
  }

  /** Width of pointers, and of offsets. */
  public int pointerBits() {
    return pointerBits;
  }

  public int pointerBytes() {
    return pointerBits / Byte.SIZE;
  }

  public TermContext terms() {
    return terms;
  }

  /** Any value: a variable of its own. */
  public Term anything(String about, int widthBits) {
    return terms.variable(about + "!" + variables++, widthBits, Term.VariableKind.INPUT);
  }

  /** Any value of a type. */
  public Datum anything(String about, Type type) {
    return switch (type) {
      case Type.Int _, Type.Float _ -> new Number(anything(about, bits(type)));
      case Type.Pointer _ -> anywhere();
      case Type.Aggregate aggregate ->
          new Members(aggregate.members().stream().map(each -> anything(about, each)).toList());
      case Type.Void _, Type.Unsupported _ -> throw new Unrepresented("a value of type " + type);
    };
  }

  /** A pointer of which nothing is known. */
  public Pointer anywhere() {
    return lead(Place.anywhere(anything("null", 1)), offset(0));
  }

  public Pointer lead(Place place, Term offset) {
    return new Pointer(List.of(new Lead(terms.bool(true), place, offset)));
  }

  /** A pointer to the first byte of a place. */
  public Pointer start(Place place) {
    return lead(place, offset(0));
  }

  /** A number cut or extended to a width. */
  public Term resized(Operator extension, Term term, int width) {
    return width > term.widthBits()
        ? terms.convert(extension, term, width)
        : terms.extract(term, 0, width);
  }

  public Term offset(long value) {
    return terms.constant(pointerBits, value);
  }

  /** Width of a scalar type. */
  public int bits(Type type) {
    return switch (type) {
      case Type.Int integer -> integer.bits();
      case Type.Float floating -> floating.format().bits();
      case Type.Pointer _ -> pointerBits;
      case Type.Aggregate _, Type.Void _, Type.Unsupported _ ->
          throw new Unrepresented("a value of type " + type);
    };
  }

  /**
   * Its bits. A place's address is any number: the same whenever it is looked at where the place
   * lasts as long as the run, else another one each time.
   */
  public Term number(Datum datum) {
    return switch (datum) {
      case Number number -> number.term();
      case Pointer pointer -> {
        Term result = null;
        for (Lead lead : pointer.leads()) {
          boolean plain = lead.place() == Place.NULL || lead.place() == Place.NUMBER;
          Term value = plain ? lead.offset() : address(lead);
          result = result == null ? value : terms.ite(lead.when(), value, result);
        }
        yield result == null ? anything("address", pointerBits) : result;
      }
      case Members _ -> throw new Unrepresented("an aggregate as a number");
    };
  }

  private Term address(Lead lead) {
    return switch (lead.place().kind()) {
      case VARIABLE, POINTEE ->
          terms.make(
              Operator.ADD,
              addresses.computeIfAbsent(lead.place(), _ -> anything("address", pointerBits)),
              lead.offset());
      case NULL, NUMBER, ANYWHERE, FUNCTION, STREAM, NEW -> anything("address", pointerBits);
    };
  }

  /** As a pointer. */
  public Pointer pointer(Datum datum) {
    return switch (datum) {
      case Pointer pointer -> pointer;
      case Number number -> {
        Term wide = resized(Operator.ZERO_EXTEND, number.term(), pointerBits);
        boolean zero = wide.isConstant() && wide.value() == 0;
        yield lead(zero ? Place.NULL : Place.NUMBER, wide);
      }
      case Members _ -> throw new Unrepresented("an aggregate as a pointer");
    };
  }

  /** The first where the condition holds, else the second. */
  public Datum choose(Term condition, Datum first, Datum second) {
    if (condition.isTrue() || first.equals(second)) {
      return first;
    }
    if (condition.isFalse()) {
      return second;
    }
    if (first instanceof Members one && second instanceof Members other) {
      List<Datum> members = new ArrayList<>();
      for (int i = 0; i < one.members().size(); i++) {
        members.add(choose(condition, one.members().get(i), other.members().get(i)));
      }
      return new Members(members);
    }
    if (first instanceof Number one && second instanceof Number other) {
      return new Number(terms.ite(condition, one.term(), other.term()));
    }
    Map<Place, Lead> leads = new LinkedHashMap<>();
    Term otherwise = terms.not(condition);
    pointer(first).leads().forEach(lead -> add(leads, condition, lead));
    pointer(second).leads().forEach(lead -> add(leads, otherwise, lead));
    return new Pointer(fewUnknown(leads));
  }

  /** The leads; where many go anywhere, these are one that does. */
  private List<Lead> fewUnknown(Map<Place, Lead> leads) {
    List<Lead> all = new ArrayList<>(leads.values());
    List<Lead> unknown = new ArrayList<>(all);
    unknown.removeIf(lead -> lead.place().kind() != Place.Kind.ANYWHERE);
    if (unknown.size() > MOST_UNKNOWN) {
      all.removeAll(unknown);
      Term when = terms.bool(false);
      for (Lead lead : unknown) {
        when = terms.or(when, lead.when());
      }
      all.add(new Lead(when, anywhere().leads().getFirst().place(), offset(0)));
    }
    return all;
  }

  /** A pointer that leads as these say; those whose condition is false are dropped. */
  public Pointer combined(List<Lead> all) {
    Map<Place, Lead> leads = new LinkedHashMap<>();
    all.forEach(lead -> add(leads, terms.bool(true), lead));
    return new Pointer(List.copyOf(leads.values()));
  }

  private void add(Map<Place, Lead> leads, Term condition, Lead lead) {
    Term when = terms.and(condition, lead.when());
    if (when.isFalse()) {
      return;
    }
    Lead known = leads.get(lead.place());
    Lead added = new Lead(when, lead.place(), lead.offset());
    if (known != null) {
      added =
          new Lead(
              terms.or(known.when(), when),
              lead.place(),
              terms.ite(when, lead.offset(), known.offset()));
    }
    leads.put(lead.place(), added);
  }
}
