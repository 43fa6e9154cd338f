package org.farkas.jvm.relaxed;

import java.util.LinkedHashMap;
import java.util.Map;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.jvm.classes.TypeHierarchy;
import org.farkas.jvm.relaxed.Reference.Basic;
import org.jspecify.annotations.NullMarked;

/** Makes unknown references, and the terms of tests on references. */
@NullMarked
record References(TermContext terms, SymbolicInterpreter interpreter, TypeHierarchy types) {
  static final String OBJECT = "java/lang/Object";

  /** Null, or any instance of a declared type. */
  Reference unknown(String declared) {
    Map<String, Term> tests = new LinkedHashMap<>();
    return new Reference(
        property ->
            switch (property) {
              case Basic.IS_NULL -> interpreter.fresh(1);
              case Basic.IDENTITY -> interpreter.fresh(Integer.SIZE);
              case Basic.LENGTH ->
                  terms.convert(
                      Operator.ZERO_EXTEND, interpreter.fresh(Integer.SIZE - 1), Integer.SIZE);
              case Basic.IS_PRIVATE_BUILDER -> terms.bool(false);
              case Reference.CharacterAt _ -> interpreter.fresh(Character.SIZE);
              case Reference.InstanceOf test -> {
                if (types.isClass(declared)) {
                  tests.put(declared, terms.bool(true));
                }
                Term result = consistentTest(test.type(), tests);
                tests.put(test.type(), result);
                yield result;
              }
            });
  }

  Reference nonNull(String declared) {
    return unknown(declared).with(Basic.IS_NULL, terms.bool(false));
  }

  /** A type test with any result that the earlier tests of the same object allow. */
  private Term consistentTest(String type, Map<String, Term> earlier) {
    Term implied = interpreter.fresh(1);
    Term allowed = terms.bool(true);
    for (Map.Entry<String, Term> each : earlier.entrySet()) {
      if (types.isSubtype(each.getKey(), type)) {
        implied = terms.or(implied, each.getValue());
      } else if (types.isSubtype(type, each.getKey())) {
        allowed = terms.and(allowed, each.getValue());
      } else if (types.areDisjoint(type, each.getKey())) {
        allowed = terms.and(allowed, terms.not(each.getValue()));
      }
    }
    return terms.and(implied, allowed);
  }

  Term instanceOf(Reference value, String type) {
    return terms.and(terms.not(value.isNull()), value.get(new Reference.InstanceOf(type)));
  }

  Term same(Reference one, Reference other) {
    return terms.ite(
        terms.or(one.isNull(), other.isNull()),
        terms.and(one.isNull(), other.isNull()),
        terms.eq(one.get(Basic.IDENTITY), other.get(Basic.IDENTITY)));
  }

  /** That an array or a string has an element at an index. */
  Term hasIndex(Reference value, Term index) {
    return terms.and(terms.not(value.isNull()), terms.make(Operator.ULT, index, value.length()));
  }
}
