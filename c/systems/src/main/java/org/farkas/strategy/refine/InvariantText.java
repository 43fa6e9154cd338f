package org.farkas.strategy.refine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.StateVariable;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.Region;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.ir.Function;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Vocabulary;
import org.farkas.search.reach.TermTexts;

/** Writes an invariant for a certificate, its variables named after those of the source. */
final class InvariantText {

  private final Vocabulary words;
  private final Rewriting renaming;

  /** With their new names, each behind those that its address mentions. */
  private final Map<Term, Term> variables = new LinkedHashMap<>();

  InvariantText(Vocabulary words) {
    this.words = words;
    this.renaming = new Rewriting(words.terms(), this::renamed);
  }

  /**
   * @param invariant what holds at places
   */
  Certificate.Invariant of(Certificate.Method method, Map<Place, List<Term>> invariant) {
    Set<Term> written = new LinkedHashSet<>();
    invariant.values().forEach(all -> all.forEach(each -> written.add(renaming.of(each))));
    for (Term variable : variables.keySet()) {
      if (words.name(variable).orElseThrow() instanceof Vocabulary.Read read) {
        written.add(renaming.of(read.address()));
      }
    }
    List<String> definitions = new ArrayList<>();
    Map<Term, String> texts = TermTexts.of(List.copyOf(written), definitions);
    List<Certificate.Fact> facts = new ArrayList<>();
    invariant.forEach(
        (place, all) -> {
          if (place instanceof Place.Code code) {
            all.forEach(
                each ->
                    facts.add(new Certificate.Fact(code.stack(), texts.get(renaming.of(each)))));
          }
        });
    SequencedMap<String, StateVariable> meanings = new LinkedHashMap<>();
    variables.forEach(
        (variable, renamed) -> meanings.put(renamed.name(), meaning(variable, texts)));
    return new Certificate.Invariant(method, meanings, definitions, facts);
  }

  private Term renamed(Term variable) {
    String name =
        switch (words.name(variable).orElseThrow()) {
          case Vocabulary.Register(Activation activation, int index) ->
              sourceName(activation.function(), index);
          case Vocabulary.Variable(String symbol) -> symbol;
          case Vocabulary.FunctionAddress(String symbol) -> symbol;
          case Vocabulary.Mark _ -> "condition";
          case Vocabulary.Read read -> {
            renaming.of(read.address());
            yield "cell";
          }
          case Vocabulary.Late _, Vocabulary.Unknown _ -> throw withinStep(variable);
        };
    Term result =
        words
            .terms()
            .variable(
                name + "." + variables.size() + "." + variable.widthBits(),
                variable.widthBits(),
                Term.VariableKind.INPUT);
    variables.put(variable, result);
    return result;
  }

  private static String sourceName(Function function, int index) {
    return function
        .register(index)
        .map(register -> register.name().replaceFirst("\\..*", ""))
        .filter(name -> !name.isEmpty())
        .orElse("value");
  }

  private StateVariable meaning(Term variable, Map<Term, String> texts) {
    return switch (words.name(variable).orElseThrow()) {
      case Vocabulary.Register(Activation activation, int index) ->
          new StateVariable.Register(activation.callers(), index);
      case Vocabulary.Variable(String symbol) -> new StateVariable.Address(symbol);
      case Vocabulary.FunctionAddress(String symbol) -> new StateVariable.Address(symbol);
      case Vocabulary.Mark(Activation activation, int condition) ->
          new StateVariable.Condition(activation.callers(), condition);
      case Vocabulary.Read read ->
          new StateVariable.Cell(area(read.region()), texts.get(renaming.of(read.address())));
      case Vocabulary.Late _, Vocabulary.Unknown _ -> throw withinStep(variable);
    };
  }

  private static StateVariable.Area area(Region region) {
    return switch (region) {
      case Region.Local(Activation activation, int index) ->
          new StateVariable.Register(activation.callers(), index);
      case Region.Variable(String symbol) -> new StateVariable.Address(symbol);
      case Region.Typed(Region within, int type) -> new StateVariable.Typed(area(within), type);
      case Region.Inputs _ -> StateVariable.Unnamed.INPUTS;
      case Region.Anywhere _ -> StateVariable.Unnamed.ANYWHERE;
    };
  }

  private static IllegalStateException withinStep(Term variable) {
    return new IllegalStateException(variable + " has a meaning within one step only");
  }
}
