package org.farkas.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Several calls of one function, one after the other on the same memory, as a function of their
 * own: its parameters are those of all calls, in order, its result holds theirs. The front end adds
 * it to the program, so whatever runs, searches or checks a function does the same with a sequence.
 *
 * @param function that is called
 * @param calls how often, at least 2
 * @param repeated whether each call is a step of {@link RepeatedCalls}
 */
public record CallSequence(String function, int calls, boolean repeated) implements EntryKind {
  /** More calls than anybody can read are no test. */
  public static final int MOST_CALLS = 32;

  public static final String HEAD =
      """

      # 1 "farkas-calls"
      #pragma clang diagnostic ignored "-Wpedantic"
      """;

  /** A line marker before each entry lets the compiler's errors name the function that it calls. */
  public static final String OWNER = "farkas-calls/";

  /** What names in the added text begin with; no program has such. */
  private static final String OWN = "__farkas_";

  static final String PREFIX = OWN + "calls_";
  private static final Pattern ALL_NAME = Pattern.compile("__farkas_all_\\d+_(.+)");

  /** Parts a parameter's name from the number of its call; it stands in no name of portable C. */
  private static final String NUMBER = "$";

  private static final Pattern NUMBERED = Pattern.compile("([A-Za-z_]\\w*)\\$(\\d+)\\b");

  public CallSequence {
    if (calls < 2) {
      throw new IllegalArgumentException("no sequence: " + calls);
    }
  }

  public CallSequence(String function, int calls) {
    this(function, calls, false);
  }

  /** The name of a function that calls another so often: its own for one call. */
  public static String nameOf(String function, int calls) {
    return calls == 1 ? function : PREFIX + calls + "_" + function;
  }

  /**
   * The name of a function with the parameters of so many calls that says whether a precondition
   * holds of each of them.
   */
  public static String nameOfAll(String precondition, int calls) {
    return calls == 1 ? precondition : "__farkas_all_%d_%s".formatted(calls, precondition);
  }

  /** The user's precondition that such a function asks for each call. */
  public static String preconditionOf(String name) {
    Matcher matcher = ALL_NAME.matcher(name);
    return matcher.matches() ? matcher.group(1) : name;
  }

  /** What a parameter is called in one call of a sequence. */
  public static String numbered(String parameter, int call) {
    return parameter + NUMBER + call;
  }

  /** A text about inputs in which parameters are called as they are in the source. */
  public static String withoutNumbers(String text) {
    return text.contains(NUMBER) ? NUMBERED.matcher(text).replaceAll("$1") : text;
  }

  /** Such a text for a reader, with the call that it is about. */
  public static String spoken(String text) {
    Matcher matcher = NUMBERED.matcher(text);
    return text.contains(NUMBER) && matcher.find()
        ? "call %s: %s".formatted(matcher.group(2), withoutNumbers(text))
        : text;
  }

  @Override
  public String unit() {
    return function;
  }

  @Override
  public String name() {
    return repeated ? RepeatedCalls.nameOf(function) : nameOf(function, calls);
  }

  /** The name of the structure that holds the results. */
  public String nameOfResults() {
    return "__farkas_results_" + (repeated ? "steps" : calls) + "_" + function;
  }

  /** The name of the member that holds a call's result, from call 1. */
  public static String resultOf(int call) {
    return "result_" + call;
  }

  /**
   * The function that it is.
   *
   * @param unit that is called
   */
  public FunctionInfo info(FunctionInfo unit) {
    return info(unit, name(), results(unit.type().result()));
  }

  public FunctionInfo info(FunctionInfo unit, String called, CType result) {
    List<FunctionInfo.Parameter> parameters = new ArrayList<>();
    List<CType> types = new ArrayList<>();
    for (int call = 1; call <= calls; call++) {
      for (int i = 0; i < unit.parameters().size(); i++) {
        FunctionInfo.Parameter parameter = unit.parameters().get(i);
        String name = nameOf(parameter, i);
        parameters.add(
            new FunctionInfo.Parameter(
                numbered(name, call), parameter.declaredType(), parameter.variableRows()));
      }
      types.addAll(parameterTypes(unit));
    }
    return new FunctionInfo(
        called,
        new CType.Function(result, types, false, true),
        parameters,
        unit.fileLocal(),
        true,
        false,
        false,
        unit.where());
  }

  /** A parameter's name; one that the declaration does not name has a number. */
  public static String nameOf(FunctionInfo.Parameter parameter, int index) {
    return parameter.name().isEmpty() ? "argument" + (index + 1) : parameter.name();
  }

  /**
   * Types of the arguments, {@linkplain FurtherArguments further} ones included; without a
   * prototype, as declared.
   */
  public static List<CType> parameterTypes(FunctionInfo unit) {
    if (!unit.type().prototyped()) {
      return unit.parameters().stream().map(FunctionInfo.Parameter::declaredType).toList();
    }
    List<CType> types = new ArrayList<>(unit.type().parameters());
    FurtherArguments.of(unit).forEach(each -> types.add(each.declaredType()));
    return types;
  }

  private CType results(CType result) {
    if (result instanceof CType.Void) {
      return result;
    }
    CType.Record record = new CType.Record("struct " + nameOfResults(), false);
    List<CType.Field> fields = new ArrayList<>();
    long alignment = result.alignBytes();
    long size = (result.sizeBytes() + alignment - 1) / alignment * alignment;
    for (int call = 1; call <= calls; call++) {
      fields.add(new CType.Field(resultOf(call), result, (call - 1) * size * 8, -1));
    }
    record.complete(calls * size, result.alignBytes(), fields);
    return record;
  }

  /**
   * Its definition in C.
   *
   * @param unit that is called
   * @param nativeName what that is called in the text
   * @return empty if a type can't be named there
   */
  public Optional<String> definition(FunctionInfo unit, String nativeName) {
    return definition(unit, nativeName, name(), "").map(text -> resultsType(unit) + text);
  }

  /** The definition of the structure of its results, if it has some. */
  String resultsType(FunctionInfo unit) {
    CType result = unit.type().result();
    if (result instanceof CType.Void) {
      return "";
    }
    StringBuilder members = new StringBuilder();
    for (int call = 1; call <= calls; call++) {
      members.append("%s %s; ".formatted(AbiTypes.spell(result).orElseThrow(), resultOf(call)));
    }
    return "struct %s { %s};\n".formatted(nameOfResults(), members);
  }

  /**
   * The definition of a function that makes the calls.
   *
   * @param called its name
   * @param first what it does before
   */
  public Optional<String> definition(
      FunctionInfo unit, String nativeName, String called, String first) {
    EntryCalls all = new EntryCalls(unit, nativeName, calls);
    if (!all.isNameable()) {
      return Optional.empty();
    }
    CType result = unit.type().result();
    boolean nothing = result instanceof CType.Void;
    StringBuilder body = new StringBuilder(first);
    List<String> values = new ArrayList<>();
    for (int call = 1; call <= calls; call++) {
      String value = OWN + "result" + call;
      body.append(nothing ? "" : "__extension__ __auto_type %s = ".formatted(value))
          .append(all.call(call) + "; ");
      if (!nothing) {
        String type = AbiTypes.spell(result).orElseThrow();
        values.add(result instanceof CType.Pointer ? "(%s)%s".formatted(type, value) : value);
      }
    }
    String list = all.parameters();
    if (nothing) {
      return Optional.of("void %s(%s) { %s}\n".formatted(called, list, body));
    }
    String type = "struct " + nameOfResults();
    return Optional.of(
        "%s %s(%s) { %s".formatted(type, called, list, body)
            + "%s %s = {%s}; return %s; }\n"
                .formatted(type, OWN + "results", String.join(", ", values), OWN + "results"));
  }

  /** The definition of the function that asks a precondition for each call. */
  public Optional<String> definitionOfAll(FunctionInfo precondition, String nativeName) {
    EntryCalls all = new EntryCalls(precondition, nativeName, calls);
    if (!all.isNameable()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s %s(%s) { return %s; }\n"
            .formatted(
                AbiTypes.spell(precondition.type().result()).orElseThrow(),
                nameOfAll(function, calls),
                all.parameters(),
                IntStream.rangeClosed(1, calls)
                    .mapToObj(all::call)
                    .collect(Collectors.joining(" && "))));
  }

  /** A text without the definitions of sequences that were added to it. */
  public static String removed(String text) {
    int start = text.indexOf(HEAD);
    return start < 0 ? text : text.substring(0, start);
  }

  /** A text without the line markers of its entries. */
  public static String unmarked(String text) {
    return text.replaceAll("\n# 1 \"" + OWNER + ".*\"\n", "");
  }

  /** The function whose entry a compiler's message is about, if it is about one. */
  public static Optional<String> ownerOfEntryIn(String message) {
    return Pattern.compile(OWNER + "([^:]+):\\d")
        .matcher(message)
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }

  public static boolean nameable(CType type) {
    return !(type instanceof CType.Opaque) && AbiTypes.spell(type).isPresent();
  }
}
