package org.farkas.proof.same;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.proof.query.SmtText;
import org.farkas.proof.query.SmtText.Applied;
import org.farkas.proof.value.Data;
import org.jspecify.annotations.NullMarked;

/** The terms that both versions share. Equal applications of an unknown function are one term. */
@NullMarked
final class Symbols {
  /** What a query interprets. Each level is slower than the one before, and refutes more. */
  enum Level {
    STRUCTURE,
    INTEGERS,
    FLOATS
  }

  private static final Set<Operator> HARD =
      Set.of(Operator.MUL, Operator.UDIV, Operator.SDIV, Operator.UREM, Operator.SREM);

  private record Exact(Level from, Supplier<Term> value) {}

  final TermContext terms = Simplifications.newContext();
  final Data data;

  /** True of the addresses in every run. */
  final Set<Term> axioms = new LinkedHashSet<>();

  private final Map<List<Object>, Term> made = new HashMap<>();
  private final Map<Term, Applied> applications = new HashMap<>();
  private final Map<Term, Exact> meanings = new HashMap<>();

  Symbols(int pointerBytes) {
    data = new Data(terms, pointerBytes);
  }

  /** The unknown value of a name, which is the same in both versions. */
  Term named(String name, int width) {
    String safe = URLEncoder.encode(name, StandardCharsets.UTF_8) + "!" + width;
    return width == Term.ARRAY
        ? terms.arrayVariable(safe)
        : terms.variable(safe, width, Term.VariableKind.INPUT);
  }

  Term fresh(int width) {
    return named("any " + terms.size(), width);
  }

  Term apply(String function, int width, Term... arguments) {
    return apply(function, width, List.of(arguments));
  }

  Term apply(String function, int width, List<Term> arguments) {
    return arguments.isEmpty()
        ? named(function, width)
        : of(
            new Applied(
                URLEncoder.encode(function, StandardCharsets.UTF_8), List.copyOf(arguments), false),
            width);
  }

  Term of(Applied applied, int width) {
    Term term = made.computeIfAbsent(List.of(applied, width), _ -> fresh(width));
    applications.put(term, applied);
    return term;
  }

  /** Gives an application its meaning in the queries from a level on. */
  Term meaning(Term application, Level from, Supplier<Term> value) {
    meanings.putIfAbsent(application, new Exact(from, value));
    return application;
  }

  Optional<Applied> applicationOf(Term term) {
    return Optional.ofNullable(applications.get(term));
  }

  Term choose(Term condition, Term one, Term other) {
    if (one.equals(other)) {
      return one;
    }
    return one.widthBits() == Term.ARRAY
        ? of(new Applied("ite", List.of(condition, one, other), false), Term.ARRAY)
        : terms.ite(condition, one, other);
  }

  Term equal(Term one, Term other) {
    if (one.equals(other)) {
      return terms.bool(true);
    }
    return one.widthBits() == Term.ARRAY
        ? of(new Applied("=", List.of(one, other), false), 1)
        : terms.eq(one, other);
  }

  Term implies(Term condition, Term consequence) {
    return terms.or(terms.not(condition), consequence);
  }

  Term plus(Term address, long bytes) {
    return terms.make(Operator.ADD, address, data.offset(bytes));
  }

  /** Joins parts, the lowest first. */
  Term joined(Stream<Term> parts) {
    return parts
        .reduce((low, high) -> terms.make(Operator.CONCAT, high, low))
        .orElse(terms.bool(false));
  }

  /** The script that asks whether a condition can hold. */
  String script(Term condition, Level level) {
    List<Term> all = new ArrayList<>(level == Level.STRUCTURE ? List.of() : axioms);
    all.add(condition);
    Map<Term, Optional<Applied>> written = new HashMap<>();
    return new SmtText(
            all,
            term -> written.computeIfAbsent(term, _ -> at(level, term)),
            level != Level.STRUCTURE)
        .text();
  }

  private Optional<Applied> at(Level level, Term term) {
    Exact exact = meanings.get(term);
    if (exact != null && level.compareTo(exact.from()) >= 0) {
      return Optional.of(new Applied("", List.of(exact.value().get()), false));
    }
    return level == Level.STRUCTURE && HARD.contains(term.operator())
        ? Optional.of(
            new Applied(term.operator().name(), term.operands(), term.operator() == Operator.MUL))
        : applicationOf(term);
  }
}
