package org.farkas.jvm.relaxed;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.jvm.relaxed.Reference.Basic;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The relaxation of strings. A string has its exact length and its first {@value #EXACT_CHARACTERS}
 * characters; a comparison that depends on later ones can have either result.
 */
@NullMarked
final class Strings {
  static final int EXACT_CHARACTERS = 16;
  static final String STRING = "java/lang/String";

  private static final String BUILDER = "java/lang/StringBuilder";
  private static final Type STRING_TYPE = Type.getObjectType(STRING);

  private final TermContext terms;
  private final References references;

  Strings(References references) {
    this.terms = references.terms();
    this.references = references;
  }

  Reference constant(String text) {
    Reference any = references.nonNull(STRING).with(Basic.LENGTH, number(text.length()));
    return new Reference(
        property ->
            property instanceof Reference.CharacterAt(int index)
                ? terms.constant(Character.SIZE, index < text.length() ? text.charAt(index) : 0)
                : any.get(property));
  }

  /**
   * What a call leaves on top of the stack, if it is modelled.
   *
   * @param operands the receiver and the arguments
   */
  Optional<Symbol> result(MethodInsnNode call, List<Symbol> operands) {
    if (call.getOpcode() == Opcodes.INVOKESTATIC) {
      return Optional.empty();
    }
    return switch (call.owner) {
      case STRING -> ofString(call, operands.getFirst().reference(), operands.getLast());
      case BUILDER -> ofBuilder(call, operands).map(Symbol::of);
      default -> Optional.empty();
    };
  }

  private Optional<Symbol> ofString(MethodInsnNode call, Reference text, Symbol argument) {
    return Optional.ofNullable(
        switch (call.name + call.desc) {
          case "length()I" -> Symbol.of(text.length());
          case "isEmpty()Z" -> widened(terms.eq(text.length(), number(0)));
          case "charAt(I)C" -> widened(characterAt(text, argument.integer()));
          case "equals(Ljava/lang/Object;)Z" -> widened(equal(text, argument.reference()));
          case "startsWith(Ljava/lang/String;)Z" -> widened(startsWith(text, argument.reference()));
          case "concat(Ljava/lang/String;)Ljava/lang/String;" ->
              Symbol.of(joined(STRING, text, argument.reference()));
          default -> null;
        });
  }

  /** Up to Java 8, the compiler translates {@code +} into a chain of calls on a new builder. */
  private Optional<Reference> ofBuilder(MethodInsnNode call, List<Symbol> operands) {
    Reference builder = operands.getFirst().reference();
    Term known = builder.get(Basic.IS_PRIVATE_BUILDER);
    if (call.name.equals("append") && operands.size() == 2) {
      Reference suffix = printed(operands.getLast(), Type.getArgumentTypes(call.desc)[0]);
      return Optional.of(joined(BUILDER, builder, suffix).with(Basic.IS_PRIVATE_BUILDER, known));
    }
    if (call.name.equals("toString")) {
      Reference any = references.nonNull(STRING);
      return Optional.of(
          Reference.choice(terms, known, joined(STRING, constant(""), builder), any));
    }
    AbstractInsnNode copy = call.getPrevious();
    boolean isNew =
        (call.name + call.desc).equals("<init>()V")
            && copy.getOpcode() == Opcodes.DUP
            && copy.getPrevious().getOpcode() == Opcodes.NEW;
    return isNew
        ? Optional.of(
            joined(BUILDER, constant(""), constant(""))
                .with(Basic.IS_PRIVATE_BUILDER, terms.bool(true)))
        : Optional.empty();
  }

  /** The result of {@code +} since Java 9, if that is what the instruction computes. */
  Optional<Symbol> result(InvokeDynamicInsnNode call, List<Symbol> operands) {
    if (!call.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory")
        || !call.bsm.getName().equals("makeConcatWithConstants")) {
      return Optional.empty();
    }
    Type[] types = Type.getArgumentTypes(call.desc);
    List<Reference> arguments = new ArrayList<>();
    operands.forEach(each -> arguments.add(printed(each, types[arguments.size()])));
    Iterator<Reference> next = arguments.iterator();
    Reference text = constant("");
    // In the recipe, \1 stands for an argument and \2 for a constant of the call site.
    for (String part : ((String) call.bsmArgs[0]).splitWithDelimiters("[\1\2]", -1)) {
      Reference suffix =
          switch (part) {
            case "\1" -> next.next();
            case "\2" -> references.nonNull(STRING);
            default -> constant(part);
          };
      text = part.isEmpty() ? text : joined(STRING, text, suffix);
    }
    return Optional.of(Symbol.of(text));
  }

  /** The text that concatenation makes of a value. */
  private Reference printed(Symbol value, Type type) {
    return type.equals(STRING_TYPE)
        ? Reference.choice(terms, value.reference().isNull(), constant("null"), value.reference())
        : references.nonNull(STRING);
  }

  /** An object with both texts. No run has a length that overflows. */
  private Reference joined(String type, Reference first, Reference second) {
    Reference any = references.nonNull(type);
    return new Reference(
        property -> {
          if (property instanceof Reference.CharacterAt(int index)) {
            Term character = first.character(index);
            for (int length = 0; length <= index; length++) {
              Term ends = terms.eq(first.length(), number(length));
              character = terms.ite(ends, second.character(index - length), character);
            }
            return character;
          }
          if (property != Basic.LENGTH) {
            return any.get(property);
          }
          Term sum = terms.make(Operator.ADD, first.length(), second.length());
          return terms.ite(less(sum, number(0)), number(Integer.MAX_VALUE), sum);
        });
  }

  private Term characterAt(Reference text, Term index) {
    Term character = references.interpreter().fresh(Character.SIZE);
    for (int i = 0; i < EXACT_CHARACTERS; i++) {
      character = terms.ite(terms.eq(index, number(i)), text.character(i), character);
    }
    return character;
  }

  private Term equal(Reference text, Reference other) {
    return terms.all(
        List.of(
            references.instanceOf(other, STRING),
            terms.eq(text.length(), other.length()),
            text.length().isConstant() ? startsWith(other, text) : startsWith(text, other)));
  }

  private Term startsWith(Reference text, Reference prefix) {
    Term differs =
        terms.or(
            less(text.length(), prefix.length()),
            terms.and(
                less(number(EXACT_CHARACTERS), prefix.length()),
                references.interpreter().fresh(1)));
    for (int i = 0; i < EXACT_CHARACTERS; i++) {
      Term compared = less(number(i), prefix.length());
      if (!compared.isFalse()) {
        Term same = terms.eq(text.character(i), prefix.character(i));
        differs = terms.or(differs, terms.and(compared, terms.not(same)));
      }
    }
    return terms.not(differs);
  }

  private Term less(Term left, Term right) {
    return terms.make(Operator.SLT, left, right);
  }

  private Term number(int value) {
    return terms.constant(Integer.SIZE, value);
  }

  private Symbol widened(Term unsigned) {
    return Symbol.of(terms.convert(Operator.ZERO_EXTEND, unsigned, Integer.SIZE));
  }
}
