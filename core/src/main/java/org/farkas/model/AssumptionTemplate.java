package org.farkas.model;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.model.Assumption.Kind;
import org.jspecify.annotations.NullMarked;

/**
 * The assumptions that are stored in other words than they are shown. An entry has the kind, the
 * stored subject if there is one, the stored detail, and the display text; {@code {0}} stands for
 * the first argument.
 *
 * <p>Results and certificates hold the names and the stored texts, so neither may change. A stored
 * text has each argument once, in order. Display texts may change freely.
 */
@NullMarked
public enum AssumptionTemplate {
  NO_UNDEFINED_BEHAVIOUR(
      Kind.NO_UNDEFINED_BEHAVIOUR,
      "before the target is reached",
      "no undefined behaviour before the target"),
  EMBEDDED_DATA_MODEL(
      Kind.DATA_MODEL, "{0}, for {1}", "", "{0}, for {1}, and this build's flags and libraries"),
  DATA_MODEL(Kind.DATA_MODEL, "{0}", "", "{0}, and this build's flags and libraries"),
  OBJECT_CLASSES(Kind.OBJECTS, "{0}", "{1}", "`{0}` is {1}"),
  EFFECTIVE_TYPES(
      Kind.EFFECTIVE_TYPES,
      "memory is accessed only through its own type (C11 6.5p7), so inputs of different types lie"
          + " apart",
      "strict aliasing (C11 6.5p7)"),
  STUB_EFFECTS(
      Kind.STUB_EFFECTS,
      "{0}",
      "a call changes at most one element behind each pointer to a complete non-const type,"
          + " or as many as it is declared with, or as a number says that follows it as a"
          + " length, what holds no value yet, errno, and anything behind variable"
          + " arguments, void pointers without a length, parameters that are or lead to"
          + " arrays of run-time length, and pointers given to functions of system"
          + " headers; but nothing behind pointers found in what it gets, unless it"
          + " is such a function; it returns no pointers but NULL and to new objects; it"
          + " calls none of the program's functions and changes none of its variables"
          + " otherwise, nor what the C library keeps (streams that it is not given, the"
          + " environment, strtok's text, static results)",
      "stubs ({0}) write only errno and through their pointer arguments (one element each, unless a"
          + " length is declared or passed), return only NULL or pointers to new objects, and do"
          + " not call back into the program (result.json has the exact rule)"),
  DECLARED_ARRAY(
      Kind.DECLARED_ARRAY,
      "{0}",
      "leads to {1} elements and is not NULL",
      "`{0}` is not NULL and points to {1} elements, as declared"),
  POINTER_VALUES(
      Kind.POINTER_VALUES,
      "pointers of the inputs are NULL or lead to objects or functions, none of which lies within"
          + " the first or last 4096 bytes of the address space",
      "input pointers are NULL or point to objects or functions outside the first and last 4096"
          + " bytes of the address space"),
  CONSTANT_VOLATILES(
      Kind.VOLATILE,
      "volatile objects keep what they hold until the program writes to them (atomic ones, too)",
      "volatile and atomic objects change only when the program writes to them"),
  VOLATILE_READS(
      Kind.VOLATILE,
      "behind the first {0} of volatile numbers in a run, volatile objects keep what they hold"
          + " until the program writes to them (atomic ones, too); reads of anything but integers"
          + " and floating numbers of at most 64 bits, of the functions' own variables, in assembly"
          + " and in functions of system headers see that always",
      "after the first {0} of volatile numbers in a run, volatile and atomic objects change only"
          + " when the program writes to them (this always holds for types other than numbers of up"
          + " to 64 bits, for local variables, in assembly and in functions of system headers)"),
  EVALUATION_ORDER(
      Kind.EVALUATION_ORDER,
      "where C leaves open which operand or argument is evaluated first, and a call changes what"
          + " another one looks at, it is the one that clang takes",
      "operands and arguments are evaluated in clang's order"),
  ENUMERATORS(
      Kind.ENUMERATORS,
      "constants of an enumeration that int is too small for have the enumeration's type, as clang"
          + " 20 and C23 have it; gcc takes int for those that fit",
      "the constants of an enumeration that is too large for int have the enumeration's type, as in"
          + " clang 20 and C23 (gcc uses int for those that fit)"),
  PADDING(
      Kind.PADDING,
      "where an initialiser leaves bytes or bits of a structure or union alone, they are what clang"
          + " makes them, mostly zero",
      "bytes and bits that an initialiser does not set have the values that clang gives them,"
          + " usually zero"),
  BIT_FIELDS(
      Kind.BIT_FIELDS,
      "those wider than int have their declared type in expressions, as clang has it; gcc takes one"
          + " of their width",
      "bit-fields wider than int have their declared type in expressions, as in clang (gcc uses a"
          + " type of their width)"),
  WEAK_DEFINITIONS(
      Kind.WEAK_DEFINITIONS,
      "{0}",
      "no other file of the program replaces them",
      "no other file overrides the weak definitions of {0}"),
  MATH_RANGES(Kind.IMPLEMENTATION, "the ranges of math.h", "{0}", "{0}"),
  C_LOCALE(Kind.LOCALE, "{0}", "the locale is C's", "the locale is \"C\" for {0}"),
  ELEMENT_ORDER(
      Kind.IMPLEMENTATION,
      "{0}",
      "compares elements in the order in which glibc does, and those that compare equal end up"
          + " where it leaves them",
      "{0} compares elements, and orders equal ones, as in glibc"),
  CHARACTER_DIFFERENCE(
      Kind.IMPLEMENTATION,
      "{0}",
      "gives the difference of the characters that differ, of which C says only the sign",
      "{0} returns the difference of the first differing characters (C specifies only the sign)"),
  SIGN_OF_ZERO(
      Kind.IMPLEMENTATION,
      "{0}",
      "gives the second of two zeros of different signs, of which C says nothing",
      "{0} returns the second of two zeros with different signs (C does not specify which)"),
  TRUTH_VALUE(
      Kind.IMPLEMENTATION,
      "{0}",
      "gives the number that glibc's gives, of which C says only whether it is 0",
      "{0} returns the same number as in glibc (C specifies only whether it is 0)"),
  NO_REMOVED_CALLS(
      Kind.IMPLEMENTATION,
      "{0}",
      "is called wherever the source calls it, although its declaration (const, pure) lets"
          + " compilers leave out calls",
      "the compiler removes no call of {0}, although const or pure allows it"),
  VALID_LONG_DOUBLES(
      Kind.IMPLEMENTATION,
      "long double",
      "inputs of this type hold values of it: the leading bit of the significand is set exactly if"
          + " the exponent is not zero",
      "long double inputs are valid: the leading bit of the significand is set if and only if the"
          + " exponent is not zero"),
  QUIET_NANS(
      Kind.IMPLEMENTATION,
      "floating results",
      "no function returns a signalling NaN, which 32-bit x86 may make a quiet one",
      "no function returns a signalling NaN (32-bit x86 may make it quiet)"),
  NO_SPURIOUS_FAILURE(
      Kind.IMPLEMENTATION,
      "compare-exchange",
      "a weak one does not fail spuriously (C11 7.17.7.4)",
      "a weak compare-exchange does not fail spuriously (C11 7.17.7.4)"),
  ROUNDING(
      Kind.IMPLEMENTATION,
      "rounding",
      "floating-point operations round to nearest and keep subnormal numbers",
      "floating-point operations round to nearest and keep subnormal numbers"),
  LIBRARY_CHOICES(
      Kind.IMPLEMENTATION,
      "the C library's {0}",
      "as in glibc where the standard leaves a choice",
      "where the standard leaves a choice, the C library behaves like glibc in {0}"),
  NO_RETURN(
      Kind.IMPLEMENTATION,
      "the project's {0}",
      "does not return",
      "no call of {0} returns, as in the C library"),
  NO_RACE_IN_LOOP(
      Kind.ENVIRONMENT,
      "the loops of {0}",
      "no thread or interrupt changes what they read",
      "no thread or interrupt changes the non-volatile memory that a loop of {0} reads (that would"
          + " be a data race)"),
  JAVA_CODE(
      Kind.IMPLEMENTATION,
      "the JVM",
      "no agent or debugger changes the method's code or local variables",
      "no agent or debugger changes the method's code or local variables"),
  JAVA_VALUES(
      Kind.IMPLEMENTATION,
      "other code",
      "its boolean, byte, char and short values are within the ranges of their types",
      "boolean, byte, char and short values are within their ranges, as in all code from javac"),
  JAVA_TYPES(
      Kind.OBJECTS,
      "classes keep their supertypes on this class path and JDK, and final ones stay final",
      "classes keep the supertypes that they have on this class path and JDK, and final classes"
          + " stay final"),
  JAVA_STRINGS(
      Kind.IMPLEMENTATION,
      "strings",
      "they never change, and String and StringBuilder behave as specified",
      "strings never change, and String and StringBuilder behave as specified"),
  ACCEPTED(Kind.ACCEPTED, "{0}", "{1}; reason: {2}", "{1} (accepted as {0}: {2})"),
  NO_ALIASES(
      Kind.NO_SHARING,
      "pointers of the inputs lead to different memory",
      "input pointers do not alias (fixed by the user)"),
  CALLS(
      Kind.CALLS,
      "at most {0} calls of {1} with nothing in between, all arguments made before the first, which"
          + " begins with {2} as initialised",
      "at most {0} consecutive calls of {1}, with all arguments created before the first call and"
          + " with {2} at their initial values (fixed by the user)");

  /** Stands in a list of stubs for the functions that have no name. */
  public static final String POINTED_TO = "functions that the inputs' pointers lead to";

  private static final Pattern ARGUMENT = Pattern.compile("\\{(\\d)}");

  private final Kind kind;
  private final String subject;
  private final String detail;
  private final String shown;

  AssumptionTemplate(Kind kind, String detail, String shown) {
    this(kind, "", detail, shown);
  }

  AssumptionTemplate(Kind kind, String subject, String detail, String shown) {
    this.kind = kind;
    this.subject = subject;
    this.detail = detail;
    this.shown = shown;
  }

  /**
   * Whether a certificate may omit it, as those of earlier releases do. {@code certify} then prints
   * it anyway.
   */
  public boolean mayBeOmitted() {
    return this == ROUNDING
        || this == LIBRARY_CHOICES
        || this == NO_RETURN
        || this == NO_RACE_IN_LOOP;
  }

  /** The assumption with these arguments. */
  public Assumption of(String... arguments) {
    return new Form(this, List.of(arguments)).assumption();
  }

  /** A template with its arguments, as results and certificates store it. */
  public record Form(AssumptionTemplate template, List<String> arguments) {
    public Form {
      arguments = List.copyOf(arguments);
    }

    public Assumption assumption() {
      return new Assumption(
          template.kind,
          filled(template.subject),
          filled(template.detail),
          template == NO_ALIASES || template == CALLS || template == ACCEPTED,
          OptionalLong.empty(),
          Optional.empty(),
          Optional.of(this));
    }

    /** Whether it agrees with a stored text, which is what {@code certify} checks. */
    public boolean gives(String stored) {
      return assumption().toString().equals(stored);
    }

    public String shown() {
      return filled(template.shown).replace(POINTED_TO, "functions called through input pointers");
    }

    private String filled(String text) {
      return ARGUMENT.matcher(text).replaceAll(each -> argument(Integer.parseInt(each.group(1))));
    }

    private String argument(int index) {
      return index < arguments.size() ? Matcher.quoteReplacement(arguments.get(index)) : "";
    }
  }
}
