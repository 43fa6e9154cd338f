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

  /** The type of the first argument of a {@link Form#CALLBACK} that a free function registers. */
  public static final String NO_OBJECT = "farkas_no_object";

  /** How a call that constructs an instance returns the object. */
  public enum Yield {
    OBJECT,
    REFERENCE,
    /** Tests do not delete the object. */
    POINTER,
    /** A smart pointer. */
    OWNER
  }

  public enum Form {
    FUNCTION(Yield.OBJECT, false),
    /** A function that returns a reference to the object that is wanted, such as a singleton. */
    ACCESSOR(Yield.REFERENCE, false),
    POINTER_FUNCTION(Yield.POINTER, false),
    OWNER_FUNCTION(Yield.OWNER, false),
    /** The first argument is the object. */
    METHOD(Yield.OBJECT, true),
    REFERENCE_METHOD(Yield.REFERENCE, true),
    POINTER_METHOD(Yield.POINTER, true),
    OWNER_METHOD(Yield.OWNER, true),
    /** Assigns the second argument to a member of the first. */
    ASSIGNMENT(Yield.OBJECT, true),
    /** The same for a member that may overlap others, so the order of assignments matters. */
    UNION_ASSIGNMENT(Yield.OBJECT, true),
    CONSTRUCTOR(Yield.OBJECT, false),
    /** Initialises an aggregate. */
    BRACES(Yield.OBJECT, false),
    /** A generated function that reaches a member of its first argument which is not public. */
    HIDDEN(Yield.OBJECT, true),
    /**
     * A generated function that calls what the first argument has registered with a stub. It gets
     * only the other arguments.
     */
    CALLBACK(Yield.OBJECT, true),
    /** The value of the only argument. */
    VALUE(Yield.OBJECT, false);

    private final Yield yields;
    private final boolean member;

    Form(Yield yields, boolean member) {
      this.yields = yields;
      this.member = member;
    }

    /** The form of a function or method. */
    public static Form of(Yield yields, boolean member) {
      return Stream.of(values())
          .filter(each -> each.yields == yields && each.member == member)
          .findFirst()
          .orElseThrow();
    }

    public Yield yields() {
      return yields;
    }
  }

  /** Whether the first argument is the object whose member it uses. */
  public boolean hasReceiver() {
    return form.member;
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
      case FUNCTION, ACCESSOR, POINTER_FUNCTION, OWNER_FUNCTION, HIDDEN ->
          callee + parenthesised(values);
      case METHOD, REFERENCE_METHOD, POINTER_METHOD, OWNER_METHOD ->
          member(values) + parenthesised(values.subList(1, values.size()));
      case ASSIGNMENT, UNION_ASSIGNMENT -> member(values) + " = " + values.getLast();
      case CONSTRUCTOR, BRACES -> callee + initialiser(values);
      case CALLBACK -> callee + parenthesised(values.subList(1, values.size()));
      case VALUE -> values.getFirst();
    };
  }

  /** What follows a variable's name, or the type after {@code new}, to get the call's value. */
  public String initialiser(List<String> values) {
    return switch (form) {
      case CONSTRUCTOR -> values.isEmpty() ? "{}" : parenthesised(values);
      case BRACES -> "{" + String.join(", ", values) + "}";
      default -> "(" + text(values) + ")";
    };
  }

  private String member(List<String> values) {
    String object = values.getFirst();
    return (receiver.isEmpty() ? object : "static_cast<%s &>(%s)".formatted(receiver, object))
        + (callee.startsWith("[") ? "" : ".")
        + callee;
  }

  private static String parenthesised(List<String> values) {
    return "(" + String.join(", ", values) + ")";
  }

  public Stream<CppArgument.Instance> instances() {
    return inOrder().stream().flatMap(CppArgument::instances);
  }
}
