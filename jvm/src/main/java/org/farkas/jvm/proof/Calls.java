package org.farkas.jvm.proof;

import static org.farkas.jvm.proof.ObjectLayout.LENGTH;
import static org.farkas.jvm.proof.ObjectLayout.PRESENT;
import static org.farkas.jvm.proof.ObjectLayout.STRING;
import static org.farkas.jvm.proof.ObjectLayout.TEXT;
import static org.farkas.jvm.proof.ObjectLayout.TEXT_CHARACTERS;
import static org.farkas.jvm.proof.ObjectLayout.UNALIASED;

import java.util.ArrayList;
import java.util.List;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Executes calls in a state. Only some calls on strings have a result that is not arbitrary. */
@NullMarked
record Calls(ObjectLayout layout, TermContext terms, State state) {
  private static final Type BUILDER = Type.getType(StringBuilder.class);

  void invoke(MethodInsnNode call) {
    List<Slot> arguments = popArguments(call.desc);
    Type returned = Type.getReturnType(call.desc);
    Slot result = layout.any(returned, state);
    if (call.getOpcode() != Opcodes.INVOKESTATIC) {
      Slot receiver = state.pop(1);
      state.assume(receiver.part(PRESENT));
      if (call.owner.equals(STRING.getInternalName())) {
        result = onString(call.name + call.desc, receiver, arguments, result);
      } else if (call.owner.equals(BUILDER.getInternalName())) {
        result = onBuilder(call, receiver, arguments, result);
      }
    }
    state.push(result, returned.getSize());
  }

  void invoke(InvokeDynamicInsnNode call) {
    List<Slot> arguments = popArguments(call.desc);
    Type returned = Type.getReturnType(call.desc);
    if (!(call.bsm.getOwner() + "." + call.bsm.getName())
        .equals("java/lang/invoke/StringConcatFactory.makeConcatWithConstants")) {
      state.push(layout.any(returned, state), returned.getSize());
      return;
    }
    Type[] types = Type.getArgumentTypes(call.desc);
    Slot text = literal("");
    StringBuilder plain = new StringBuilder();
    int used = 0;
    for (char tag : call.bsmArgs[0].toString().toCharArray()) {
      if (tag == 1 || tag == 2) {
        Slot part =
            tag == 1
                ? valueOf(arguments.get(used), types[used++])
                : layout.anyObject(STRING, state);
        text = append(STRING, append(STRING, text, literal(plain.toString())), part);
        plain.setLength(0);
      } else {
        plain.append(tag);
      }
    }
    state.push(append(STRING, text, literal(plain.toString())), 1);
  }

  Slot literal(String text) {
    Slot string = layout.anyObject(STRING, state).with(LENGTH, layout.integer(text.length()));
    for (int i = 0; i < Math.min(text.length(), TEXT_CHARACTERS); i++) {
      string = string.with(TEXT + i, terms.constant(Character.SIZE, text.charAt(i)));
    }
    return string;
  }

  private List<Slot> popArguments(String descriptor) {
    List<Slot> arguments = new ArrayList<>();
    for (Type each : List.of(Type.getArgumentTypes(descriptor)).reversed()) {
      arguments.addFirst(state.pop(each.getSize()));
    }
    return arguments;
  }

  private Slot onString(String method, Slot text, List<Slot> arguments, Slot unknown) {
    Slot first = arguments.isEmpty() ? Slot.EMPTY : arguments.getFirst();
    return switch (method) {
      case "length()I" -> Slot.of(text.part(LENGTH));
      case "isEmpty()Z" -> truth(terms.eq(text.part(LENGTH), layout.integer(0)));
      case "concat(Ljava/lang/String;)Ljava/lang/String;" -> append(STRING, text, first);
      case "startsWith(Ljava/lang/String;)Z" ->
          truth(
              terms.and(
                  terms.make(Operator.SLE, first.part(LENGTH), text.part(LENGTH)),
                  agree(text, first, first.part(LENGTH))));
      case "equals(Ljava/lang/Object;)Z" ->
          truth(
              terms.all(
                  List.of(
                      layout.isInstance(first, STRING.getInternalName()),
                      terms.eq(text.part(LENGTH), first.part(LENGTH)),
                      agree(text, first, first.part(LENGTH)))));
      case "charAt(I)C" -> {
        state.assume(layout.isInBounds(text, first.integer()));
        Term character = unknown.integer();
        for (int i = TEXT_CHARACTERS - 1; i >= 0; i--) {
          Term here = terms.eq(first.integer(), layout.integer(i));
          character = terms.ite(here, layout.unsigned(text.part(TEXT + i)), character);
        }
        yield Slot.of(character);
      }
      default -> unknown;
    };
  }

  private Slot onBuilder(MethodInsnNode call, Slot builder, List<Slot> arguments, Slot unknown) {
    if (call.name.equals("append") && arguments.size() == 1) {
      Slot suffix = valueOf(arguments.getFirst(), Type.getArgumentTypes(call.desc)[0]);
      return append(BUILDER, builder, suffix).with(UNALIASED, builder.part(UNALIASED));
    }
    if (call.name.equals("toString")) {
      return append(STRING, literal(""), builder)
          .orElse(terms, builder.part(UNALIASED), unknown.with(PRESENT, terms.bool(true)));
    }
    AbstractInsnNode before = call.getPrevious();
    if (call.name.equals("<init>")
        && arguments.isEmpty()
        && before.getOpcode() == Opcodes.DUP
        && before.getPrevious().getOpcode() == Opcodes.NEW) {
      // The constructor has taken one of the two references to the new object.
      state.push(state.pop(1).with(LENGTH, layout.integer(0)).with(UNALIASED, terms.bool(true)), 1);
    }
    return unknown;
  }

  /** What {@link String#valueOf} gives. */
  private Slot valueOf(Slot value, Type type) {
    return type.equals(STRING)
        ? value.orElse(terms, value.part(PRESENT), literal("null"))
        : layout.anyObject(STRING, state);
  }

  /** A new object with both texts. If it would be too long, the JVM throws. */
  private Slot append(Type type, Slot head, Slot tail) {
    Term length = terms.make(Operator.ADD, head.part(LENGTH), tail.part(LENGTH));
    Term fits = terms.make(Operator.SLE, layout.integer(0), length);
    Slot result =
        layout
            .anyObject(type, state)
            .with(LENGTH, terms.ite(fits, length, layout.integer(Integer.MAX_VALUE)));
    for (int i = 0; i < TEXT_CHARACTERS; i++) {
      result = result.with(TEXT + i, head.part(TEXT + i));
    }
    for (int offset = 0; offset < TEXT_CHARACTERS; offset++) {
      Term startsHere = terms.eq(head.part(LENGTH), layout.integer(offset));
      for (int i = offset; i < TEXT_CHARACTERS && !startsHere.isFalse(); i++) {
        Term character = tail.part(TEXT + i - offset);
        result = result.with(TEXT + i, terms.ite(startsHere, character, result.part(TEXT + i)));
      }
    }
    return result;
  }

  /** Whether two texts start with the same characters. Beyond the known ones, they may or not. */
  private Term agree(Slot one, Slot other, Term count) {
    Term rest = layout.variable(1);
    for (int i = TEXT_CHARACTERS; i >= 0; i--) {
      Term here =
          i == TEXT_CHARACTERS
              ? rest
              : terms.and(terms.eq(one.part(TEXT + i), other.part(TEXT + i)), rest);
      rest = terms.or(terms.make(Operator.SLE, count, layout.integer(i)), here);
    }
    return rest;
  }

  private Slot truth(Term condition) {
    return Slot.of(layout.unsigned(condition));
  }
}
