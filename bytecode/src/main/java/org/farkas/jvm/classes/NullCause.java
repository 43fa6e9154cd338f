package org.farkas.jvm.classes;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * What the JVM's message of a {@code NullPointerException} names as null (JEP 358).
 *
 * @param expression such as {@code this.ledger}, {@code <local2>} or {@code a.Order.getItem(int)}
 * @param isResult whether it is the return value of a call
 */
@NullMarked
public record NullCause(String expression, boolean isResult) {
  private static final Pattern CAUSE =
      Pattern.compile("because (the return value of )?\"([^\"]*)\" is null");

  public static Optional<NullCause> in(String message) {
    Matcher cause = CAUSE.matcher(message);
    return cause.find()
        ? Optional.of(new NullCause(cause.group(2), cause.group(1) != null))
        : Optional.empty();
  }

  /** The name of the variable, field or method at its end. */
  public String name() {
    String path = isResult ? expression.replaceFirst("\\([^(]*$", "") : expression;
    return path.substring(path.lastIndexOf('.') + 1);
  }

  /** Whether it is a parameter or a local variable. */
  public boolean isVariable() {
    return !isResult && expression.matches("<local\\d+>|\\w+");
  }

  /** The expression without the names of packages. */
  public String shortened() {
    return expression.replaceAll("\\b[a-z][a-z\\d_]*\\.(?=([a-z][a-z\\d_]*\\.)*[A-Z])", "");
  }
}
