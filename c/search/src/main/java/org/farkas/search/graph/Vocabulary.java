package org.farkas.search.graph;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.Region;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.ir.Type;

/** The variables that predicates are about, and what each stands for. */
public final class Vocabulary {

  private final TermContext terms;
  private final Map<Term, Name> names = new HashMap<>();
  private final Map<Read, Term> reads = new HashMap<>();
  private final int pointerBits;
  private int late;
  private int unknown;

  Vocabulary(TermContext terms, int pointerBytes) {
    this.terms = terms;
    this.pointerBits = Byte.SIZE * pointerBytes;
  }

  public int pointerBits() {
    return pointerBits;
  }

  /** Width of a scalar in bits. */
  int bits(Type type) {
    return switch (type) {
      case Type.Int integer -> integer.bits();
      case Type.Float floating -> floating.format().bits();
      case Type.Pointer _ -> pointerBits;
      case Type.Aggregate _, Type.Void _, Type.Unsupported _ ->
          throw new Leave("a value of type " + type);
    };
  }

  /** A difference of addresses, with its sign. */
  long signed(long distance) {
    return Bits.signed(distance, pointerBits);
  }

  /** What a variable stands for. */
  public sealed interface Name {}

  /** A register of an activation. */
  public record Register(Activation activation, int index) implements Name {}

  /** The address of a variable with static storage duration. */
  public record Variable(String name) implements Name {}

  /** The address of a function. */
  public record FunctionAddress(String name) implements Name {}

  /** What a condition gave in the evaluation under way: 0 nothing yet, 2 false, 3 true. */
  public record Mark(Activation activation, int condition) implements Name {}

  /** The bytes at an address of a region, the first one lowest. */
  public record Read(Region region, Term address, int bytes) implements Name {
    /** As many bytes of the region at another address. */
    public Read at(Term other) {
      return new Read(region, other, bytes);
    }
  }

  /** The bytes at an address within a step, behind the first of its writes. */
  public record Late(List<Write> writes, Read read) implements Name {
    public Late {
      writes = List.copyOf(writes);
    }
  }

  /** Something of which nothing is known. */
  public record Unknown() implements Name {}

  public TermContext terms() {
    return terms;
  }

  /** What a term that is a variable stands for; empty for variables of others. */
  public Optional<Name> name(Term variable) {
    return Optional.ofNullable(names.get(variable));
  }

  Term register(Activation activation, int index, int widthBits) {
    String name = "%" + activation.number() + "." + index + "." + widthBits;
    return named(name, widthBits, new Register(activation, index));
  }

  Term variable(String name) {
    return named("&" + name, pointerBits, new Variable(name));
  }

  Term function(String name) {
    return named("&&" + name, pointerBits, new FunctionAddress(name));
  }

  Term mark(Activation activation, int condition) {
    String name = "mark" + activation.number() + "." + condition;
    return named(name, 2, new Mark(activation, condition));
  }

  public Term read(Read read) {
    return reads.computeIfAbsent(read, _ -> named("memory" + reads.size(), 8 * read.bytes(), read));
  }

  Term late(List<Write> writes, Read read) {
    return named("late" + late++, 8 * read.bytes(), new Late(writes, read));
  }

  public Term unknown(int widthBits) {
    return named("unknown" + unknown++, widthBits, new Unknown());
  }

  /** Whether a term says something beyond a single step: nothing in it is unknown. */
  public boolean lasting(Term root) {
    return mentioned(List.of(root)).stream()
        .noneMatch(
            term ->
                switch (names.get(term)) {
                  case Unknown _, Late _ -> true;
                  case null, default -> false;
                });
  }

  /** The variables in some terms, and those in the addresses of their reads. */
  public List<Term> mentioned(Collection<Term> roots) {
    return Terms.reachable(roots, this::parts).stream()
        .filter(term -> term.operator() == Operator.VARIABLE)
        .toList();
  }

  private List<Term> parts(Term term) {
    return term.operator() == Operator.VARIABLE && names.get(term) instanceof Read read
        ? List.of(read.address())
        : term.operands();
  }

  private Term named(String name, int widthBits, Name meaning) {
    Term variable = terms.variable(name, widthBits, Term.VariableKind.INPUT);
    names.putIfAbsent(variable, meaning);
    return variable;
  }
}
