package org.farkas.jvm.proof;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.jvm.classes.TypeHierarchy;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * The terms of a reference: the fixed ones below, the first characters of its text, and one bit for
 * each type that the method tests. Also makes the unknown values of all types.
 */
@NullMarked
final class ObjectLayout {
  static final int PRESENT = 0;
  static final int ADDRESS = 1;
  static final int LENGTH = 2;

  /** Set for a {@code StringBuilder} that nothing else refers to; length and text are then its. */
  static final int UNALIASED = 3;

  static final int TEXT = 4;
  static final int TEXT_CHARACTERS = 16;
  static final Type STRING = Type.getType(String.class);
  static final Type OBJECT = Type.getType(Object.class);

  private static final int TYPES = TEXT + TEXT_CHARACTERS;

  final TermContext terms;
  private final TypeHierarchy hierarchy;
  private final List<String> tested;
  private int variables;

  ObjectLayout(TermContext terms, TypeHierarchy hierarchy, MethodNode method) {
    this.terms = terms;
    this.hierarchy = hierarchy;
    SequencedSet<String> types = new LinkedHashSet<>(List.of(STRING.getInternalName()));
    for (AbstractInsnNode each : method.instructions) {
      if (each.getOpcode() == Opcodes.INSTANCEOF || each.getOpcode() == Opcodes.CHECKCAST) {
        types.add(((TypeInsnNode) each).desc);
      }
    }
    this.tested = List.copyOf(types);
  }

  Term variable(int widthBits) {
    return terms.variable("unknown" + variables++, widthBits, Term.VariableKind.INPUT);
  }

  Term integer(int value) {
    return terms.constant(Integer.SIZE, value);
  }

  Term unsigned(Term narrow) {
    return terms.convert(Operator.ZERO_EXTEND, narrow, Integer.SIZE);
  }

  Term signed(Term narrow) {
    return terms.convert(Operator.SIGN_EXTEND, narrow, Integer.SIZE);
  }

  /** Any value of a type. What is known of an object's types is assumed in the state. */
  Slot any(Type type, State state) {
    return switch (type.getSort()) {
      case Type.BOOLEAN -> Slot.of(unsigned(variable(1)));
      case Type.CHAR -> Slot.of(unsigned(variable(Character.SIZE)));
      case Type.BYTE -> Slot.of(signed(variable(Byte.SIZE)));
      case Type.SHORT -> Slot.of(signed(variable(Short.SIZE)));
      case Type.INT -> Slot.of(variable(Integer.SIZE));
      case Type.LONG -> Slot.of(variable(Long.SIZE));
      case Type.OBJECT, Type.ARRAY -> reference(type.getInternalName(), state);
      default -> Slot.EMPTY;
    };
  }

  /** The same without null. */
  Slot anyObject(Type type, State state) {
    return any(type, state).with(PRESENT, terms.bool(true));
  }

  private Slot reference(String declared, State state) {
    List<Term> parts =
        new ArrayList<>(
            List.of(
                variable(1),
                variable(Integer.SIZE),
                unsigned(variable(Integer.SIZE - 1)),
                terms.bool(false)));
    while (parts.size() < TYPES) {
      parts.add(variable(Character.SIZE));
    }
    for (String type : tested) {
      boolean verified = hierarchy.isClass(declared);
      boolean always = verified && hierarchy.isSubtype(declared, type);
      boolean never = verified && hierarchy.areDisjoint(declared, type);
      parts.add(always || never ? terms.bool(always) : variable(1));
    }
    Slot object = new Slot(parts);
    for (String one : tested) {
      for (String other : tested) {
        Term lacks = terms.not(hasType(object, one));
        if (hierarchy.isSubtype(one, other)) {
          state.assume(terms.or(lacks, hasType(object, other)));
        } else if (hierarchy.areDisjoint(one, other)) {
          state.assume(terms.or(lacks, terms.not(hasType(object, other))));
        }
      }
    }
    return object;
  }

  private Term hasType(Slot object, String type) {
    return object.part(TYPES + tested.indexOf(type));
  }

  /** The type must be {@code String}, or one that the method tests. */
  Term isInstance(Slot object, String type) {
    return terms.and(object.part(PRESENT), hasType(object, type));
  }

  Term isSame(Slot one, Slot other) {
    return terms.and(
        terms.eq(one.part(PRESENT), other.part(PRESENT)),
        terms.or(terms.not(one.part(PRESENT)), terms.eq(one.part(ADDRESS), other.part(ADDRESS))));
  }

  Term isInBounds(Slot object, Term index) {
    return terms.all(
        List.of(
            object.part(PRESENT),
            terms.make(Operator.SLE, integer(0), index),
            terms.make(Operator.SLT, index, object.part(LENGTH))));
  }
}
