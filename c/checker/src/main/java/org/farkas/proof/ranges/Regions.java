package org.farkas.proof.ranges;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.certificate.Certificate;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.CodePoint;
import org.farkas.proof.value.Data;

/** What a certificate's ranges exclude where blocks of a function begin, in any activation. */
final class Regions {
  private final TermContext terms;
  private final Map<CodePoint, List<Term>> never = new LinkedHashMap<>();

  private Regions(TermContext terms) {
    this.terms = terms;
  }

  /** What a certificate's ranges exclude where blocks of a function begin. */
  static Regions of(TermContext terms, String function, Certificate.Intervals intervals) {
    Regions regions = new Regions(terms);
    for (Certificate.RangesAt at : intervals.ranges()) {
      if (at.function().equals(function)) {
        Term some = terms.bool(false);
        for (List<Certificate.RegisterRange> row : at.rows()) {
          Term all = terms.bool(true);
          for (Certificate.RegisterRange range : row) {
            all = terms.and(all, ListedRange.holds(terms, range));
          }
          some = terms.or(some, all);
        }
        regions
            .never
            .computeIfAbsent(new CodePoint(function, at.block(), 0), _ -> new ArrayList<>())
            .add(terms.not(some));
      }
    }
    return regions;
  }

  /** The name of a register's variable. */
  static String register(int index, int widthBits) {
    return "%0." + index + "." + widthBits;
  }

  boolean isEmpty() {
    return never.isEmpty();
  }

  /** Whether something is said of a point. */
  boolean speaksOf(CodePoint point) {
    return never.containsKey(point);
  }

  /**
   * What never holds at a point.
   *
   * @param registers what registers hold, by the names of their variables
   * @param data makes what may be anything
   */
  Term at(CodePoint point, Map<String, Term> registers, Data data) {
    Term result = terms.bool(false);
    Map<Term, Term> others = new HashMap<>();
    Rewriting rewriting =
        new Rewriting(
            terms,
            variable -> {
              Term known = registers.get(variable.name());
              boolean fits = known != null && known.widthBits() == variable.widthBits();
              return fits
                  ? known
                  : others.computeIfAbsent(variable, v -> data.anything("state", v.widthBits()));
            });
    for (Term each : never.getOrDefault(point, List.of())) {
      result = terms.or(result, rewriting.of(each));
    }
    return result;
  }
}
