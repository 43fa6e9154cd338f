package org.farkas.jvm.ranking;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a finding needs that real callers may never give it. Its test says so in a comment, so that
 * a stored suite keeps it.
 */
@NullMarked
public enum FaultNeed {
  NULL("a null"),
  UNSET("a field that is not set"),
  ANSWER("an answer that the real collaborator may never give"),
  EXTREME("an extreme number"),
  STATE("a state that may never occur"),
  INTERNAL("a direct call of code that is not public"),
  INPUT("an input that may be invalid");

  private final String words;

  FaultNeed(String words) {
    this.words = words;
  }

  public String comment() {
    return "// This fault needs " + words + ".";
  }

  /** The need that the body of a test states. */
  public static Optional<FaultNeed> statedIn(String body) {
    return Stream.of(values()).filter(each -> body.strip().startsWith(each.comment())).findFirst();
  }
}
