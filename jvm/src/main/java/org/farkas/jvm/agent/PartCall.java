package org.farkas.jvm.agent;

import java.lang.reflect.Member;
import java.util.List;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.Messages.PartKind;
import org.jspecify.annotations.NullMarked;

/**
 * A part of a step as a child JVM gets it.
 *
 * @param target the field or method, without arguments
 * @param parameter the position of the argument that an answer returns or calls
 */
@NullMarked
public record PartCall(PartKind kind, Messages.Call target, int parameter, boolean hasValue) {
  /** Its line in {@link Messages.Call#parts}. One string is much faster to send than records. */
  public static String line(
      PartKind kind, Member member, String descriptor, int parameter, boolean hasValue) {
    return String.join(
        " ",
        kind.name(),
        kind.isAnswer() ? "" : member.getDeclaringClass().getName(),
        member.getName(),
        descriptor,
        Integer.toString(parameter),
        hasValue + "\n");
  }

  static PartCall parse(String line) {
    String[] words = line.split(" ", -1);
    PartKind kind = PartKind.valueOf(words[0]);
    Kind access = kind == PartKind.FIELD ? Kind.SET_FIELD : Kind.METHOD;
    return new PartCall(
        kind,
        new Messages.Call(access, words[1], words[2], words[3], "", List.of()),
        Integer.parseInt(words[4]),
        Boolean.parseBoolean(words[5]));
  }
}
