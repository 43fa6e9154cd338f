package org.farkas.jvm.agent.fakes;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A part of a step as a child JVM gets it.
 *
 * @param owner declares the field or method
 * @param descriptor empty for a field
 * @param parameter the position of the argument that an answer returns or calls
 * @param function the name and descriptor of the method that it calls; else empty
 * @param key present if an answer is only for the calls with this argument
 */
@NullMarked
public record PartCall(
    PartKind kind,
    String owner,
    String name,
    String descriptor,
    int parameter,
    boolean hasValue,
    String function,
    @Nullable AnswerKey key) {
  private static final int WORDS_WITH_KEY = 10;

  /** Its line in the message of a call. One string is much faster to send than records. */
  public String line() {
    return String.join(
            " ", kind.name(), owner, name, descriptor, parameter + " " + hasValue, function)
        + (key == null ? "" : " " + key.position() + " " + key.type() + " " + key.text())
        + "\n";
  }

  public static PartCall parse(String line) {
    String[] words = line.split(" ", WORDS_WITH_KEY);
    return new PartCall(
        PartKind.valueOf(words[0]),
        words[1],
        words[2],
        words[3],
        Integer.parseInt(words[4]),
        Boolean.parseBoolean(words[5]),
        words[6],
        words.length == WORDS_WITH_KEY
            ? new AnswerKey(Integer.parseInt(words[7]), words[8], words[9])
            : null);
  }
}
