package org.farkas.source;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A C++ function whose body Farkas supplies: one that the file only declares, a method of a fake,
 * or a callback. In the instrumented text the body calls a stub of C, {@link #symbol}, with the
 * plain arguments. In a suite it follows the test's plan.
 *
 * @param name an identifier
 * @param signature for readers
 * @param owner the fake or callback that it belongs to; empty if the file declares it
 * @param head of its definition; the parameters are {@code a0}, {@code a1} and so on
 * @param parameters how many it has
 * @param passed the arguments of the stub of C
 * @param parts what a suite records of the other arguments
 * @param resultType of the stub of C, in C++
 * @param ending its statements, in which {@code @} stands for the result of the stub of C
 * @param exceptions expressions that it may throw
 * @param incomplete whether the real function may do more than this body, so that no proof may pass
 *     through it
 */
@NullMarked
public record CppStub(
    String name,
    String signature,
    String owner,
    String head,
    int parameters,
    List<Passed> passed,
    List<Part> parts,
    String resultType,
    String ending,
    List<String> exceptions,
    boolean incomplete) {
  /** How the symbols of the stubs of C start; no name in a program does. */
  public static final String PREFIX = "stub.";

  /** The stub of C that says whether an incomplete stub stands for more than it does. */
  public static final String BEYOND = PREFIX + "other.effects";

  /** Starts the names of callbacks. */
  public static final String CALLBACK = "fake_callback";

  /** Starts the symbol of the function that an incomplete stub stands for. */
  public static final String REAL = "the real ";

  /** A word of a name, in any style. */
  private static final Pattern DEBUGGING =
      Pattern.compile(
          "((?<![A-Za-z])(debug|trace)|Debug|Trace)(?![a-z])|(?<![A-Z])(DEBUG|TRACE)(?![A-Z])");

  /**
   * An argument of the stub of C.
   *
   * @param position of the parameter that it comes from
   * @param reference whether it is that parameter's address
   */
  public record Passed(int position, boolean reference, CType type) {
    public String expression() {
      return (reference ? "&a" : "a") + position;
    }
  }

  /**
   * A plain argument, or a number, string or sequence of integers in another one.
   *
   * @param position of the parameter
   * @param member the name of the member that the access reads; else empty
   * @param number its type, if it is a number
   */
  public record Part(int position, Access access, String member, Optional<CType> number) {
    public String expression() {
      return access.form.formatted("a" + position, member);
    }
  }

  /** How a stub reads a {@link Part} from a parameter. */
  public enum Access {
    VALUE("%1$s"),
    ADDRESS("&%1$s"),
    FIELD("%1$s.%2$s"),
    GETTER("%1$s.%2$s()"),
    /** A member of the structure that the parameter points to; 0 for a null pointer. */
    FIELD_OF_POINTEE("%1$s ? %1$s->%2$s : 0");

    private final String form;

    Access(String form) {
      this.form = form;
    }
  }

  /** What the stub of a suite records of a call, in the order of the parameters. */
  public List<Part> recorded() {
    Stream<Part> plain =
        passed.stream()
            .map(
                it ->
                    new Part(
                        it.position(),
                        it.reference() ? Access.ADDRESS : Access.VALUE,
                        "",
                        Optional.of(it.type()).filter(type -> !(type instanceof CType.Pointer))));
    return Stream.concat(plain, parts.stream())
        .sorted(Comparator.comparingInt(Part::position))
        .toList();
  }

  /** The place among those of an argument of the stub of C. */
  public int recordedIndex(int argument) {
    return recorded().stream()
        .map(Part::position)
        .toList()
        .indexOf(passed.get(argument).position());
  }

  /** The name of its function; of a fake's method, that of the method that it overrides. */
  public String qualifiedName() {
    int open = signature.indexOf('(');
    return open < 0 ? signature : signature.substring(0, open);
  }

  /** That name without its scopes. */
  public String simpleName() {
    String name = qualifiedName();
    int scope = name.lastIndexOf("::");
    return scope < 0 ? name : name.substring(scope + 2);
  }

  /** Whether it returns nothing, and is neither a constructor nor a destructor. */
  public boolean procedure() {
    return head.matches("(?s).*inline void [^*].*") && !ending.contains("farkas_exit");
  }

  /**
   * Whether it is a callback that may act. One that compares, tests or only gives a value does not.
   */
  public boolean isActingCallback() {
    return isCallback(symbol())
        && parameters > 0
        && !resultType.equals("bool")
        && !(passed.size() == 2
            && passed.getFirst().type().equals(passed.getLast().type())
            && passed.getFirst().type() instanceof CType.Pointer it
            && it.pointeeConst());
  }

  public static boolean isCallback(String symbol) {
    return symbol.startsWith(PREFIX + CALLBACK);
  }

  /** Whether it is a constructor or a destructor. */
  public boolean isSpecialMember() {
    return qualifiedName().matches("(.*::)?(\\w+)::~?\\2");
  }

  /**
   * Whether its name says that a stub writes debug output, and the unit has another purpose.
   *
   * @param unit the name of an entry
   */
  public static boolean isDebugOutput(String symbol, String unit) {
    return symbol.startsWith(PREFIX)
        && DEBUGGING.matcher(symbol).find()
        && !DEBUGGING.matcher(unit).find();
  }

  /** Whether a stub of C only says what another one does: {@link #BEYOND} or {@link #throwing}. */
  public static boolean makesChoice(String symbol) {
    return symbol.equals(BEYOND) || symbol.endsWith(".throws");
  }

  public String symbol() {
    return PREFIX + name;
  }

  /** The stub of C whose result n makes it throw the n-th exception, from 1. */
  public String throwing() {
    return symbol() + ".throws";
  }

  /** The statements, with the expression that calls the stub of C. */
  public String ending(String call) {
    return ending.replace("@", call);
  }
}
