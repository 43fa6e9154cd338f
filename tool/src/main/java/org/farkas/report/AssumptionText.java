package org.farkas.report;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.model.Assumption;
import org.jspecify.annotations.NullMarked;

/**
 * The display text of an assumption.
 *
 * <p>Certificates and {@code result.json} store the text of {@link Assumption#toString}, and {@code
 * certify} compares it, so the stored text does not change. A text without a rule here is shown as
 * it is stored.
 */
@NullMarked
public final class AssumptionText {
  private record Rule(Pattern stored, String shown) {}

  private static final String CONSTANT_VOLATILES =
      "volatile and atomic objects change only when the program writes to them";

  private static final List<Rule> RULES =
      List.of(
          rule(
              "no undefined behaviour: before the target is reached",
              "no undefined behaviour before the target"),
          rule(
              "data model of (.*, for .*)",
              "$1, where no interrupt handler or device changes memory during the call"),
          rule("data model of (.*)", "$1"),
          rule("objects of (.*?): (.*)", "`$1` is $2"),
          rule("effective types: .*", "strict aliasing (C11 6.5p7)"),
          rule(
              "stub effects of (.*): a call changes .*",
              "stubs ($1) write only errno and through their pointer arguments (one element each,"
                  + " unless a length is declared or passed), return only NULL or pointers to new"
                  + " objects, and do not call back into the program (result.json has the exact"
                  + " rule)"),
          rule(
              "declared array of (.*): leads to (\\d+) elements and is not NULL",
              "`$1` is not NULL and points to $2 elements, as declared"),
          rule(
              "pointer values: .*",
              "input pointers are NULL or point to objects or functions outside the first and last"
                  + " 4096 bytes of the address space"),
          rule("volatile: volatile objects keep .*", CONSTANT_VOLATILES),
          rule(
              "volatile: behind the first (read|\\d+ reads) of volatile numbers .*",
              "after the first $1 of volatile numbers in a run, "
                  + CONSTANT_VOLATILES
                  + " (this always holds for types other than numbers of up to 64 bits, for local"
                  + " variables, in assembly and in functions of system headers)"),
          rule("evaluation order: .*", "operands and arguments are evaluated in clang's order"),
          rule(
              "enumerators: .*",
              "the constants of an enumeration that is too large for int have the enumeration's"
                  + " type, as in clang 20 and C23 (gcc uses int for those that fit)"),
          rule(
              "padding: .*",
              "bytes and bits that an initialiser does not set have the values that clang gives"
                  + " them, usually zero"),
          rule(
              "bit fields: .*",
              "bit-fields wider than int have their declared type in expressions, as in clang (gcc"
                  + " uses a type of their width)"),
          rule(
              "weak definitions of (.*): no other file .*",
              "no other file overrides the weak definitions of $1"),
          rule("implementation of the ranges of math.h: (.*)", "$1"),
          rule("locale of (.*): the locale is C's", "the locale is \"C\" for $1"),
          rule(
              "implementation of (.*): compares elements in the order .*",
              "$1 compares elements, and orders equal ones, as in glibc"),
          rule(
              "implementation of (.*): gives the difference of the characters .*",
              "$1 returns the difference of the first differing characters (C specifies only the"
                  + " sign)"),
          rule(
              "implementation of (.*): gives the second of two zeros .*",
              "$1 returns the second of two zeros with different signs (C does not specify which)"),
          rule(
              "implementation of (.*): gives the number that glibc's gives.*",
              "$1 returns the same number as in glibc (C specifies only whether it is 0)"),
          rule(
              "implementation of (.*): is called wherever the source calls it.*",
              "the compiler removes no call of $1, although const or pure allows it"),
          rule(
              "implementation of long double: inputs of this type .*",
              "long double inputs are valid: the leading bit of the significand is set if and only"
                  + " if the exponent is not zero"),
          rule(
              "implementation of floating results: .*",
              "no function returns a signalling NaN (32-bit x86 may make it quiet)"),
          rule(
              "implementation of (.*): a weak one does not fail spuriously .*",
              "a weak $1 does not fail spuriously (C11 7.17.7.4)"),
          rule(
              "no sharing: pointers of the inputs lead to different memory(.*)",
              "input pointers do not alias$1"),
          rule(
              "calls: at most (\\d+) calls of (.*) with nothing in between, .* begins with (.*) as"
                  + " initialised(.*)",
              "at most $1 consecutive calls of $2, with all arguments created before the first call"
                  + " and with $3 at their initial values$4"));

  private AssumptionText() {}

  private static Rule rule(String stored, String shown) {
    return new Rule(Pattern.compile(stored), shown);
  }

  public static String of(Assumption assumption) {
    return of(assumption.toString());
  }

  /** The display text for an entry of {@code assumptions} in {@code result.json}. */
  public static String of(String stored) {
    for (Rule rule : RULES) {
      Matcher matcher = rule.stored().matcher(stored);
      if (matcher.matches()) {
        return matcher
            .replaceFirst(rule.shown())
            .replace(
                "functions that the inputs' pointers lead to",
                "functions called through input pointers");
      }
    }
    return stored;
  }

  /** One assumption as it is, or several as {@code (1) first; (2) second}. */
  public static String numbered(List<Assumption> assumptions) {
    List<String> texts = assumptions.stream().map(AssumptionText::of).distinct().toList();
    return texts.size() == 1
        ? texts.getFirst()
        : IntStream.range(0, texts.size())
            .mapToObj(i -> "(%d) %s".formatted(i + 1, texts.get(i)))
            .collect(Collectors.joining("; "));
  }

  /** The assumptions that every one of the proofs makes, in the order of the first proof. */
  public static List<Assumption> shared(List<List<Assumption>> proofs) {
    return proofs.stream()
        .limit(1)
        .flatMap(List::stream)
        .filter(assumption -> proofs.stream().allMatch(proof -> proof.contains(assumption)))
        .toList();
  }
}
