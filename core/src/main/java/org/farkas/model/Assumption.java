package org.farkas.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Something taken for granted about the inputs or their environment that limits which runs are
 * considered. A prover's certificate may rest only on assumptions that the user fixed, and on those
 * about what C leaves open, which every verdict names where they apply: {@link
 * Kind#NO_UNDEFINED_BEHAVIOUR}, {@link Kind#STUB_EFFECTS}, {@link Kind#DECLARED_ARRAY}, {@link
 * Kind#POINTER_VALUES}, {@link Kind#VOLATILE}, {@link Kind#EFFECTIVE_TYPES}, {@link
 * Kind#BIT_FIELDS}, {@link Kind#ENUMERATORS}, {@link Kind#EVALUATION_ORDER}, {@link Kind#PADDING},
 * {@link Kind#WEAK_DEFINITIONS}, {@link Kind#IMPLEMENTATION}, {@link Kind#LOCALE}, {@link
 * Kind#DATA_MODEL}. The checker must do without those that have a {@link NamedAssumption}.
 *
 * @param subject what it is about: a path such as {@code list->items}, or empty
 * @param detail for a reader: {@code at most 8 elements}
 * @param bytesBefore of {@link Kind#OBJECT_START}: how far before the object's start something
 *     would have to lie, if that is known
 * @param size the upper limit that the detail states, if it states one
 * @param form present if it is shown in other words than it is stored
 */
public record Assumption(
    Kind kind,
    String subject,
    String detail,
    boolean fixedByUser,
    OptionalLong bytesBefore,
    Optional<Size> size,
    Optional<AssumptionTemplate.Form> form) {
  private static final String FIXED = " (fixed by the user)";
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

  /** The guess that inputs lie apart. */
  public static final Assumption NO_SHARING =
      new Assumption(Kind.NO_SHARING, "", "input pointers do not alias", false);

  /** The guess that stubs follow their summaries. */
  public static final Assumption FAITHFUL_STUBS =
      new Assumption(
          Kind.STUB_SUMMARY, "", "stubs behave like the functions that they replace", false);

  public Assumption(Kind kind, String subject, String detail, boolean fixedByUser) {
    this(
        kind,
        subject,
        detail,
        fixedByUser,
        OptionalLong.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * An upper limit on the size of an object.
   *
   * @param amount a number with its unit: {@code 8 elements}
   * @param stream whether the object holds what the program reads, such as standard input
   */
  public record Size(String amount, boolean stream) {}

  /** The assumption that an object has at most this size. */
  public static Assumption atMost(Kind kind, String object, Size size, boolean fixedByUser) {
    String detail = "at most " + size.amount();
    return new Assumption(
        kind,
        object,
        detail,
        fixedByUser,
        OptionalLong.empty(),
        Optional.of(size),
        Optional.empty());
  }

  /** The guess that nothing lies before an object to which a pointer leads. */
  public static Assumption objectStart(String object) {
    return new Assumption(Kind.OBJECT_START, object, "it starts where the pointer points", false);
  }

  /** A target of a callee is infeasible from this function, which the user has chosen. */
  public static Assumption onlyCallsOf(String function) {
    return new Assumption(Kind.ONLY_CALLS, function, "other callers may reach it", false);
  }

  /** The same where it is known how far before the start something would have to lie. */
  public static Assumption objectStart(String object, long bytesBefore) {
    String detail = "no element exists %d bytes before it".formatted(bytesBefore);
    OptionalLong before = OptionalLong.of(bytesBefore);
    return new Assumption(
        Kind.OBJECT_START, object, detail, false, before, Optional.empty(), Optional.empty());
  }

  /** The assumptions that every one of the proofs makes, in the order of the first proof. */
  public static List<Assumption> shared(List<List<Assumption>> proofs) {
    return proofs.stream()
        .limit(1)
        .flatMap(List::stream)
        .filter(assumption -> proofs.stream().allMatch(proof -> proof.contains(assumption)))
        .toList();
  }

  /** Kinds of assumptions. */
  public enum Kind {
    /** How many elements a pointer points to. */
    CAPACITY,
    /** That a pointer leads to the first element of what it points into. */
    OBJECT_START,
    /** That a string's NUL stands within its capacity. */
    STRING_CAPACITY,
    /** How deep pointers inside inputs are followed. */
    POINTER_DEPTH,
    /** That a union holds the member that is varied. */
    UNION_MEMBER,
    /** That pointers of the inputs do not point into the same object. */
    NO_SHARING,
    /** That two pointers of the inputs are equal. */
    SHARING,
    /** Which values a scalar takes. */
    RANGE,
    /** That a pointer is not NULL. */
    NOT_NULL,
    /** That variables start with their initialisers: static locals, or globals on request. */
    INITIAL_STATE,
    /** Which variable arguments the unit gets. */
    VARIABLE_ARGUMENTS,
    /** How often the unit is called, one call after the other. */
    CALLS,
    /** That memory is accessed only through its own type, so that others don't share it. */
    EFFECTIVE_TYPES,
    /** Which type a bit-field has in an expression that is wider than {@code int}. */
    BIT_FIELDS,
    /** Which type constants of an enumeration have that {@code int} is too small for. */
    ENUMERATORS,
    /** In which order operands and arguments are evaluated where C leaves it open. */
    EVALUATION_ORDER,
    /** What lies in the padding of initialised objects. */
    PADDING,
    /** That no other file of the program defines what the given ones define as weak. */
    WEAK_DEFINITIONS,
    /** That a function without source only returns a value and writes its non-const pointees. */
    STUB_EFFECTS,
    /** That a stub does only what the summary of its function allows. Always a guess. */
    STUB_SUMMARY,
    /** That an array parameter leads to as many elements as it is declared with. */
    DECLARED_ARRAY,
    /** That the inputs' pointers are NULL or lead to objects or functions. */
    POINTER_VALUES,
    /** That nothing but the program changes volatile objects. */
    VOLATILE,
    /** What the world around the program does. */
    ENVIRONMENT,
    /** Which classes an object of C++ may have. */
    OBJECTS,
    /** That a function of the user's does not return 0 for the inputs. */
    PRECONDITION,
    /**
     * That the C library does as glibc does where C leaves open what a function does, or what else
     * is taken of compiler and processor.
     */
    IMPLEMENTATION,
    /** That the program runs in the locale in which it starts. */
    LOCALE,
    /** The widths of {@code int} and {@code long}, and the signedness of {@code char}. */
    DATA_MODEL,
    /** That no undefined behaviour happens before the target. */
    NO_UNDEFINED_BEHAVIOUR,
    /** Anything that Farkas could not represent exactly; named in the detail. */
    APPROXIMATION,
    /** A value that the stub named by the subject may write, but that no test can plan. */
    STUB_OUTPUT,
    /** Where in memory an object lies: another in every program that is built, or run. */
    ADDRESS,
    /** Only calls of one function count, because the user has left out the other callers. */
    ONLY_CALLS,
    /** A {@link NamedAssumption} that the user has accepted; the subject is its key. */
    ACCEPTED;

    /** Its name for a reader. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Whether every proof names it, even one that looks at a single function. */
  public boolean namedByEveryProof() {
    return fixedByUser || kind == Kind.NO_UNDEFINED_BEHAVIOUR || kind == Kind.DATA_MODEL;
  }

  /** See {@link AssumptionTemplate#mayBeOmitted}. */
  public boolean mayBeOmitted() {
    return form.filter(each -> each.template().mayBeOmitted()).isPresent();
  }

  /** Whether it is about a value that Farkas does not know exactly. */
  public boolean isApproximation() {
    return kind == Kind.APPROXIMATION || kind == Kind.STUB_OUTPUT || kind == Kind.ADDRESS;
  }

  /**
   * Whether a stored text states this assumption, however its detail is worded. Kind and subject
   * must agree, and so must the numbers of what the user fixed.
   */
  public boolean statedBy(String text) {
    if (!text.startsWith(heading()) || text.endsWith(FIXED) != fixedByUser) {
      return false;
    }
    String rest = text.substring(heading().length());
    return (rest.isEmpty() || rest.equals(FIXED) || rest.startsWith(": "))
        && (!fixedByUser || numbers(rest).equals(numbers(detail)));
  }

  private static List<String> numbers(String text) {
    return NUMBER.matcher(text).results().map(MatchResult::group).toList();
  }

  private String heading() {
    return kind.text() + (subject.isEmpty() ? "" : " of " + subject);
  }

  /** The pointer to the object that it is about, as options name it. */
  public String pointer() {
    return subject.startsWith("*") ? subject.substring(1) : subject;
  }

  /** The same with a stored form, unless that says something else. */
  public Assumption in(Optional<AssumptionTemplate.Form> stored) {
    Optional<AssumptionTemplate.Form> agreeing = stored.filter(each -> each.gives(toString()));
    return new Assumption(kind, subject, detail, fixedByUser, bytesBefore, size, agreeing);
  }

  /** The display text. */
  public String shown() {
    return form.map(AssumptionTemplate.Form::shown).orElseGet(this::toString);
  }

  /** The text that results store and {@code certify} compares. */
  @Override
  public String toString() {
    return heading() + (detail.isEmpty() ? "" : ": " + detail) + (fixedByUser ? FIXED : "");
  }
}
