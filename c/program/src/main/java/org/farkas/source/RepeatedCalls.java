package org.farkas.source;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link CallSequence} of three steps, each of which repeats one call with the same arguments. It
 * reaches time-outs and debounce counters. How often each step calls is an input: an array that
 * only the instrumented text has.
 */
@NullMarked
public final class RepeatedCalls {
  public static final int STEPS = 3;

  /** The most calls of one test. */
  public static final int MOST_CALLS = 65_535;

  /** The array's name in the program. */
  public static final String TIMES = "__farkas_times";

  /** What readers call that array. */
  public static final String NAME = "calls_in_step";

  static final String PREFIX = "__farkas_repeats_";

  private RepeatedCalls() {}

  /** The name of the entry that repeats calls of a function. */
  public static String nameOf(String function) {
    return PREFIX + function;
  }

  /** Whether a file has state that only calls can change. */
  public static boolean areUseful(SourceModel source) {
    return source.variables().stream()
        .anyMatch(
            each ->
                each.enclosingFunction().isPresent()
                    && !each.constant()
                    && !each.fromSystemHeader());
  }

  public static String declaration() {
    return "unsigned short %s[%d];\n".formatted(TIMES, STEPS);
  }

  public static VariableInfo variable() {
    CType times =
        new CType.Array(new CType.Int("unsigned short", 16, false, CType.IntKind.OTHER, 2), STEPS);
    return VariableInfo.ofEntries(NAME, TIMES, times);
  }

  /** The entry in C; empty if a type has no name there. Each step keeps its last result. */
  public static Optional<String> definition(FunctionInfo unit, String nativeName) {
    EntryCalls steps = new EntryCalls(unit, nativeName, STEPS);
    if (!steps.isNameable()) {
      return Optional.empty();
    }
    CallSequence sequence = new CallSequence(unit.name(), STEPS, true);
    boolean nothing = unit.type().result() instanceof CType.Void;
    String type = nothing ? "void" : "struct " + sequence.nameOfResults();

    StringBuilder body =
        new StringBuilder(
            nothing
                ? ""
                : type
                    + " __farkas_results; __builtin_memset(&__farkas_results, 0, sizeof"
                    + " __farkas_results); ");
    for (int step = 1; step <= STEPS; step++) {
      String call = steps.call(step);
      body.append(
              "for (__farkas_i = 0; __farkas_i < %s[%d]; __farkas_i++) { "
                  .formatted(TIMES, step - 1))
          .append(
              nothing
                  ? call
                  : ("__extension__ __auto_type __farkas_result = %s; __builtin_memcpy((void"
                          + " *)&__farkas_results.%s, (const void *)&__farkas_result, sizeof"
                          + " __farkas_result)")
                      .formatted(call, CallSequence.resultOf(step)))
          .append("; } ");
    }
    return Optional.of(
        sequence.resultsType(unit)
            + "%s %s(%s) { int __farkas_i; %s%s}\n"
                .formatted(
                    type,
                    sequence.name(),
                    steps.parameters(),
                    body,
                    nothing ? "" : "return __farkas_results; "));
  }
}
