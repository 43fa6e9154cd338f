package org.farkas.jvm.names;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.classes.Goal;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Says in words what holds on a branch, such as {@code AmountIsAboveMaxAmount}. */
@NullMarked
public record ConditionWords(NamedConstants constants) {
  private static final int MAX_LENGTH = 44;
  private static final String LITERAL = "'\\\\?.'|\"[^\"]*\"|-?\\d[\\d.]*[Lf]?|null";
  private static final String PATH = "[a-zA-Z_]\\w*(?:\\(\\))?(?:\\.\\w+(?:\\(\\))?)*";
  private static final String OPERAND = LITERAL + "|" + PATH;
  private static final Pattern COMPARISON =
      Pattern.compile("(" + OPERAND + ") ([<>=!]=?) (" + OPERAND + ")");
  private static final Pattern INSTANCE = Pattern.compile("(" + PATH + ") instanceof (\\w+)");
  private static final Pattern CALL =
      Pattern.compile(
          "(?:(" + OPERAND + ")\\.)?(\\w+)\\((" + OPERAND + ")?(?:, (" + OPERAND + "))?\\)");

  /** Loop counters, and what the compiler or the lack of debug information leaves unnamed. */
  private static final Pattern MEANINGLESS =
      Pattern.compile("(?<![\\w'\".])([ijk]|(var|arg)\\d+)\\b|\\$|hashCode|hasNext|ordinal");

  /** Lombok's prefix, unboxing, and variables of one letter before a member. */
  private static final Pattern NOISE =
      Pattern.compile(
          "this\\$(?=\\D)|\\.(int|long|double|float|char|boolean)Value\\(\\)|(?<![\\w.\"'])[a-z]\\.(?!(is[A-Z]\\w*|length|size)\\b)(?=\\w+(\\(\\))?("
              + " |$))");

  /** How {@code equals} methods compare floating numbers. */
  private static final Pattern BITS =
      Pattern.compile("(?:\\w+\\.)*\\w+To(?:Int|Long)Bits\\((" + PATH + ")\\)");

  private static final Pattern COMPARE =
      Pattern.compile("(?:\\w+\\.)?compare\\((" + PATH + "), (" + PATH + ")\\) (\\S+) 0");

  private static final List<String> OPERATORS = List.of("==", "!=", "<", ">=", ">", "<=");
  private static final List<String> RELATIONS =
      List.of("Is", "IsNot", "IsBelow", "IsAtLeast", "IsAbove", "IsAtMost");
  private static final List<String> SIGNS =
      List.of("IsZero", "IsNotZero", "IsNegative", "IsNotNegative", "IsPositive", "IsNotPositive");

  /** Empty if the condition is too complex for a name. */
  public Optional<String> of(Goal branch) {
    String text =
        NOISE
            .matcher(
                branch
                    .text()
                    .replace("other$", "other.")
                    .replaceFirst("^!\\(?(.*? instanceof \\w+)\\)|^!", "$1"))
            .replaceAll("");
    boolean holds = branch.outcome().equals("true") != branch.text().startsWith("!");
    boolean guardOfEquals =
        branch.method().name().equals("equals")
            && text.matches(".* instanceof .*|.*(getClass|canEqual).*|this .= .*|.* .= this");
    if (MEANINGLESS.matcher(text).find()
        || hasShortLocal(branch, text)
        || hasChangingNumber(branch, text)) {
      return Optional.empty();
    }
    if (guardOfEquals) {
      boolean same = holds != text.contains("!=");
      return text.matches("this .*|.* this")
          ? Optional.of("OtherIsThis").filter(_ -> same)
          : Optional.of("OtherHasAnotherClass").filter(_ -> !same);
    }
    Optional<String> words =
        branch.kind() == Goal.Kind.JUMP
            ? condition(branch, text, holds)
            : branch.outcome().equals("default")
                ? condition(branch, text + " == unknown", true)
                : branch.outcome().startsWith("case at ")
                    ? Optional.empty()
                    : condition(
                        branch,
                        text + " == " + branch.outcome().replaceFirst("^case (.+?)(, .+)?$", "$1"),
                        true);
    return words.filter(each -> each.length() <= MAX_LENGTH && !each.contains("?"));
  }

  /** A local variable of one letter says nothing, unless it is compared with a character. */
  private static boolean hasShortLocal(Goal branch, String text) {
    MethodNode method = branch.method().code().node();
    return !text.contains("'")
        && branch.kind() == Goal.Kind.JUMP
        && Stream.ofNullable(method.localVariables)
            .flatMap(List::stream)
            .filter(each -> each.name.length() == 1 && method.instructions.indexOf(each.start) > 0)
            .anyMatch(each -> List.of(text.split("\\W", -1)).contains(each.name));
  }

  /** A reader would take {@code n > 0} after {@code n /= 10} for a fact about the input. */
  private static boolean hasChangingNumber(Goal branch, String text) {
    MethodNode method = branch.method().code().node();
    List<String> words = List.of(text.split("\\W", -1));
    return Stream.ofNullable(method.localVariables)
        .flatMap(List::stream)
        .filter(each -> each.desc.matches("[SIJFD]") && words.contains(each.name))
        .anyMatch(each -> isAssignedInScope(method.instructions, each));
  }

  /** The scope of a variable starts after its first assignment. */
  private static boolean isAssignedInScope(InsnList code, LocalVariableNode variable) {
    return IntStream.range(code.indexOf(variable.start), code.indexOf(variable.end))
        .mapToObj(code::get)
        .anyMatch(
            each ->
                switch (each) {
                  case IincInsnNode step -> step.var == variable.index;
                  case VarInsnNode access ->
                      access.var == variable.index && access.getOpcode() >= Opcodes.ISTORE;
                  default -> false;
                });
  }

  private Optional<String> condition(Goal branch, String text, boolean holds) {
    Matcher comparison =
        COMPARISON.matcher(
            COMPARE.matcher(BITS.matcher(text).replaceAll("$1")).replaceAll("$1 $3 $2"));
    if (comparison.matches() && OPERATORS.contains(comparison.group(2))) {
      return Optional.of(comparison(branch, comparison, holds));
    }
    Matcher instance = INSTANCE.matcher(text);
    if (instance.matches()) {
      return Optional.of(operand(instance.group(1)) + (holds ? "Is" : "IsNot") + instance.group(2));
    }
    Matcher call = CALL.matcher(text);
    if (call.matches()) {
      // Such as super.equals(other), whose first operand has no name.
      boolean incomplete =
          call.group(2).equals("equals") && call.group(1) == null && call.group(4) == null;
      return Optional.of(call(call, holds)).filter(_ -> !incomplete);
    }
    return Optional.of(text)
        .filter(_ -> text.matches(PATH))
        .map(each -> operand(each) + (holds ? "IsTrue" : "IsFalse"));
  }

  private String comparison(Goal branch, Matcher parts, boolean holds) {
    boolean reversed = parts.group(1).matches(LITERAL);
    String left = parts.group(reversed ? 3 : 1);
    String right = parts.group(reversed ? 1 : 3);
    int operator = OPERATORS.indexOf(parts.group(2)) ^ (holds ? 0 : 1);
    int relation = reversed && operator >= 2 ? operator ^ 6 : operator;
    Optional<String> named =
        constants.inCondition(branch.method(), left, right).map(each -> Words.capital(each.name()));
    if (named.isEmpty() && Words.isCharacter(left) && right.matches("\\d{2,3}")) {
      named = Words.exact((char) Integer.parseInt(right));
    }
    if (named.isEmpty() && right.matches("0(\\.0)?[Lf]?")) {
      String whole = left.replaceFirst("\\.(length|size)(\\(\\))?$", "");
      return !whole.equals(left) && relation != 2 && relation != 3
          ? operand(whole) + (relation == 0 || relation == 5 ? "IsEmpty" : "IsNotEmpty")
          : operand(left) + SIGNS.get(relation);
    }
    return operand(left) + RELATIONS.get(relation) + named.orElseGet(() -> operand(right));
  }

  /** The subject is the receiver, or else the first argument. */
  private static String call(Matcher parts, boolean holds) {
    List<String> operands =
        IntStream.of(1, 3, 4)
            .mapToObj(parts::group)
            .filter(Objects::nonNull)
            .sorted(Comparator.comparing(each -> each.matches(LITERAL)))
            .map(ConditionWords::operand)
            .toList();
    String name =
        Words.capital(parts.group(2))
            .replaceFirst("^Equals(IgnoreCase)?$", "Is")
            .replace("ContainsKey", "Contains");
    String verb =
        holds
            ? name
            : name.matches("Is([A-Z].*)?|Can[A-Z].*")
                ? name.replaceFirst("^(Is|Can)", "$1Not").replace("NotNot", "")
                : name.matches("Has[A-Z].*")
                    ? name.replaceFirst("^Has", "HasNo")
                    : name.matches(
                            "(Contains|Starts|Ends|Exists|Supports|Accepts|Allows)([A-Z].*)?|Matches")
                        ? name.replaceFirst("^([A-Z][a-z]*?)(?<!Matche)e?s(?![a-z])", "DoesNot$1")
                        : "Not" + name;
    return operands.stream().limit(1).collect(Collectors.joining())
        + verb
        + operands.stream().skip(1).collect(Collectors.joining());
  }

  /** The last two names of a path; a question mark for a value without a word. */
  private static String operand(String text) {
    if (text.matches(LITERAL)) {
      String plain = text.replaceAll("^['\"]|['\"]$", "");
      Object value =
          !plain.equals(text)
              ? plain.matches("\\\\[^u]") ? plain.translateEscapes() : plain
              : text.equals("null") ? null : new BigDecimal(text.replaceFirst("[Lf]$", ""));
      return Words.exact(value).orElse("?");
    }
    List<String> names = List.of(text.replace("()", "").split("\\.", -1));
    return names.stream()
        .skip(Math.max(0, names.size() - 2))
        .map(Words::variable)
        .collect(Collectors.joining());
  }
}
