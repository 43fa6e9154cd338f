package org.farkas.plan;

import java.util.List;
import java.util.Set;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Pointee;

/**
 * The comparison of one value.
 *
 * @param expected the other arguments of the macro
 */
public record CppCheck(Expression value, Kind kind, String expected) {

  /** The literals for zero. */
  public static final Set<String> ZEROS =
      Set.of("0", "0u", "0.0", "0.0f", "false", "nullptr", "'\\0'");

  public enum Kind {
    EQ,
    NEAR,
    STREQ,
    TRUE,
    FALSE,
    NAN,
    ADDRESS,
    /** The machine knows that the value means nothing, whatever a recording shows. */
    UNKNOWN
  }

  /** The name of the value in a recording. */
  public String path() {
    return value.text();
  }

  /** Its subject without indices: the elements of an array are compared together or not at all. */
  String topic() {
    return topicOf(value);
  }

  /** The {@linkplain #topic topic} of all checks of a value. */
  public static String topicOf(Expression value) {
    return subjectOf(value)
        .map(it -> it instanceof Index(Expression array, _) ? new Index(array, "") : it)
        .text();
  }

  public boolean isKnown() {
    return kind != Kind.UNKNOWN;
  }

  boolean expectsZero() {
    return kind == Kind.FALSE || ZEROS.contains(expected);
  }

  /** What it is about; all checks of one pointer have the same subject. */
  public Expression subject() {
    return subjectOf(value);
  }

  private static Expression subjectOf(Expression value) {
    return value instanceof NotNull(Expression pointer) ? pointer : value;
  }

  /** Whether the other value exists only if this check holds, like an element and the size. */
  public boolean guards(CppCheck other) {
    return switch (value) {
      case NotNull(Expression pointer) -> other.isWithin(pointer);
      case Call(Member(Expression whole, String name), List<Expression> key) ->
          name.equals("count")
              ? other.value.nodes().contains(new Call(new Member(whole, "at"), key))
              : (name.equals("size") || name.equals("has_value"))
                  && key.isEmpty()
                  && other.isWithin(whole);
      default -> false;
    };
  }

  private boolean isWithin(Expression whole) {
    return value.nodes().stream()
        .anyMatch(
            it ->
                (it instanceof Index(Expression array, _) && array.equals(whole))
                    || it.equals(new Member(whole, "begin"))
                    || it.equals(new Pointee(whole)));
  }
}
