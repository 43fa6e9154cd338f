package org.farkas.jvm.agent.fakes;

import java.lang.reflect.Member;
import org.jspecify.annotations.NullMarked;

/**
 * A part of a step as a child JVM gets it.
 *
 * @param owner declares the field or setter; empty for an answer
 * @param descriptor empty for a field
 * @param parameter the position of the argument that an answer returns or calls
 */
@NullMarked
public record PartCall(
    PartKind kind, String owner, String name, String descriptor, int parameter, boolean hasValue) {
  /** Its line in the message of a call. One string is much faster to send than records. */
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

  public static PartCall parse(String line) {
    String[] words = line.split(" ", -1);
    return new PartCall(
        PartKind.valueOf(words[0]),
        words[1],
        words[2],
        words[3],
        Integer.parseInt(words[4]),
        Boolean.parseBoolean(words[5]));
  }
}
