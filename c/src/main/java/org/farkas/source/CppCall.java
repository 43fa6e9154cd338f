package org.farkas.source;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A call in a {@link CppEntry}.
 *
 * @param id unique in its entry
 * @param callee a function, method, member or type, depending on the form
 * @param overloaded whether the arguments need their exact types
 * @param receiver the type that the object of a method must be converted to; mostly empty
 */
@NullMarked
public record CppCall(
    int id,
    Form form,
    String callee,
    List<CppArgument> arguments,
    boolean overloaded,
    String receiver) {

  public enum Form {
    FUNCTION,
    /** A function that returns a reference to the object that is wanted, such as a singleton. */
    ACCESSOR,
    /** The first argument is the object. */
    METHOD,
    /** Assigns the second argument to a member of the first. */
    ASSIGNMENT,
    CONSTRUCTOR,
    /** Initialises an aggregate. */
    BRACES,
    /** The value of the only argument. */
    VALUE
  }

  /** Whether the first argument stands before a dot. */
  public boolean hasReceiver() {
    return form == Form.METHOD || form == Form.ASSIGNMENT;
  }

  /** Its arguments in the order in which they are built: the object is destroyed first. */
  public List<CppArgument> inOrder() {
    return hasReceiver()
        ? Stream.concat(arguments.stream().skip(1), arguments.stream().limit(1)).toList()
        : arguments;
  }

  /** Its text with these expressions as arguments. */
  public String text(List<String> values) {
    return switch (form) {
      case FUNCTION, ACCESSOR -> callee + parenthesised(values);
      case METHOD -> member(values) + parenthesised(values.subList(1, values.size()));
      case ASSIGNMENT -> member(values) + " = " + values.getLast();
      case CONSTRUCTOR, BRACES -> callee + initialiser(values);
      case VALUE -> values.getFirst();
    };
  }

  /** What follows a variable's name, or the type after {@code new}, to get the call's value. */
  public String initialiser(List<String> values) {
    return switch (form) {
      case CONSTRUCTOR -> values.isEmpty() ? "{}" : parenthesised(values);
      case BRACES -> "{" + String.join(", ", values) + "}";
      case FUNCTION, ACCESSOR, METHOD, ASSIGNMENT, VALUE -> "(" + text(values) + ")";
    };
  }

  private String member(List<String> values) {
    String object = values.getFirst();
    return (receiver.isEmpty() ? object : "static_cast<%s &>(%s)".formatted(receiver, object))
        + "."
        + callee;
  }

  private static String parenthesised(List<String> values) {
    return "(" + String.join(", ", values) + ")";
  }

  Stream<CppArgument.Instance> instances() {
    return inOrder().stream().flatMap(CppArgument::instances);
  }
}
