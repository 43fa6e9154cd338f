package org.farkas.jvm.relaxed;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;

/**
 * A reference, described by the properties of its object that never change. The term of a property
 * is made when it is first needed. Only {@link Basic#IS_NULL} has a meaning for null.
 */
@NullMarked
final class Reference {
  private final Function<Property, Term> source;
  private final Map<Property, Term> known = new HashMap<>();

  sealed interface Property {}

  enum Basic implements Property {
    IS_NULL,
    /** Equal for references to the same object. */
    IDENTITY,
    /** Of an array, a string, or the text of a private builder. */
    LENGTH,
    /** Whether it is the only reference to a {@code StringBuilder}, so that its text is known. */
    IS_PRIVATE_BUILDER
  }

  /** Has no meaning at or beyond the length. */
  record CharacterAt(int index) implements Property {}

  record InstanceOf(String type) implements Property {}

  Reference(Function<Property, Term> source) {
    this.source = source;
  }

  static Reference choice(TermContext terms, Term condition, Reference first, Reference second) {
    return new Reference(each -> terms.ite(condition, first.get(each), second.get(each)));
  }

  Term get(Property property) {
    Term term = known.get(property);
    if (term == null) {
      term = source.apply(property);
      known.put(property, term);
    }
    return term;
  }

  /** The same with another term for one property. */
  Reference with(Property property, Term term) {
    return new Reference(each -> each.equals(property) ? term : get(each));
  }

  Term isNull() {
    return get(Basic.IS_NULL);
  }

  Term length() {
    return get(Basic.LENGTH);
  }

  Term character(int index) {
    return get(new CharacterAt(index));
  }
}
