package org.farkas.frontend.clang.dialect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.ir.Barrier;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces inline assembly for Arm, RISC-V, AVR and MSP430 with C. Only instructions that write no
 * memory and do not jump are translated; their outputs come from a stub, so they may be anything.
 */
@NullMarked
final class TargetAssembly {
  /** The start of the names that {@code farkas_assembly.h} declares. */
  static final String PREFIX = "farkas_asm_";

  private static final Set<String> KEYWORDS = Set.of("asm", "__asm", "__asm__", "__ASM");
  private static final Pattern QUALIFIER = Pattern.compile("(__)?(volatile|inline|goto)(__)?");
  private static final Pattern REGISTER =
      Pattern.compile("\"([rxast]\\d{1,2}|[sfgt]p|lr|ip|ra|[mp]sp)\"");

  /** Barriers, hints, interrupt masks and special registers. */
  private static final Pattern LOCAL =
      Pattern.compile(
          "(nop|dsb|dmb|isb|sev|yield|clrex|cpsi[de]|v?mrs|v?msr|fence(\\.i)?|csrr?[rwsc]i?"
              + "|rd(cycle|time|instret)h?|cli|sei|wdr|dint|eint)( .*)?");

  /** Instructions that wait or call the system. As stubs, they can end a task loop. */
  private static final Pattern CALL =
      Pattern.compile("(wfi|wfe|svc|swi|bkpt|ecall|ebreak|sleep)( .*)?");

  private static final Pattern MOVE = Pattern.compile("(movs?|mv) (?!pc).*");
  private static final Pattern BIT_OPERATION = Pattern.compile("(clz|rbit|rev) %0 ?, ?%1");

  private final TokenEdits tokens;

  private TargetAssembly(TokenEdits tokens) {
    this.tokens = tokens;
  }

  /** Adds the replacements. Assembly that is not translated becomes a trap. */
  static void replace(TokenEdits tokens) {
    TargetAssembly assembly = new TargetAssembly(tokens);
    for (int i = 0; i < tokens.size(); i++) {
      if (KEYWORDS.contains(tokens.at(i)) && tokens.isCode(i)) {
        assembly.replace(i);
      }
    }
  }

  private void replace(int keyword) {
    int open = keyword + 1;
    while (QUALIFIER.matcher(tokens.at(open)).matches()) {
      open++;
    }
    int close = tokens.closing(open);
    if (close < 0 || !tokens.together(keyword, close)) {
      return;
    }
    boolean plain = open == keyword + 1 && close == open + 2;
    if (plain && REGISTER.matcher(tokens.at(open + 1)).matches()) {
      String value = "= (__typeof__(%s))%sresult()".formatted(tokens.at(keyword - 1), PREFIX);
      tokens.replace(keyword, close, tokens.at(close + 1).equals("=") ? "" : value);
      return;
    }
    Statement statement = read(open, close);
    if (statement.hiddenOperands()
        || (statement.instructions().isEmpty() && statement.literal())
        || (open == keyword + 1 && isSymbolName(keyword, statement))) {
      return;
    }
    String text = translation(statement).orElseGet(() -> trap(statement));
    // The hashes of certificates include the space that follows a shorter replacement.
    boolean padded =
        text.contains(Barrier.IN_C)
            && text.replace(Barrier.IN_C, Barrier.HASHED).length() < tokens.width(keyword, close);
    tokens.replace(keyword, close, padded ? text + " " : text);
  }

  /** Whether it names the symbol of a declaration: {@code int f(void) asm("g")}. */
  private boolean isSymbolName(int keyword, Statement statement) {
    boolean afterDeclarator =
        tokens.together(keyword, keyword - 1)
            && !Set.of(";", "{", "}", ":", "else", "do").contains(tokens.at(keyword - 1));
    return afterDeclarator
        && !statement.hasOperandLists()
        && String.join(" ", statement.instructions()).matches("[\\w.$]*")
        && translation(statement).isEmpty();
  }

  /**
   * An assembly statement.
   *
   * @param literal whether string literals spell all mnemonics; macros may supply operands
   * @param hiddenOperands whether a macro stands for a part of the operand lists
   */
  private record Statement(
      List<String> instructions,
      boolean literal,
      boolean hasOperandLists,
      List<String> outputs,
      List<String> inputs,
      List<String> labels,
      boolean hiddenOperands) {}

  private Statement read(int open, int close) {
    StringBuilder template = new StringBuilder();
    List<String> outputs = new ArrayList<>();
    List<String> inputs = new ArrayList<>();
    boolean literal = tokens.at(open + 1).startsWith("\"");
    List<String> labels = new ArrayList<>();
    boolean hidden = false;
    int section = 0;
    for (int i = open + 1; i < close; i++) {
      String token = tokens.at(i);
      literal &= tokens.together(open, i);
      if (token.equals(":")) {
        section++;
      } else if (section == 0) {
        boolean string = token.length() > 1 && token.startsWith("\"");
        template.append(string ? token.substring(1, token.length() - 1) : "?");
      } else if (section <= 2 && tokens.closing(i) > 0) {
        (section == 1 ? outputs : inputs).add(tokens.spelling(i, tokens.closing(i)));
        i = tokens.closing(i);
      } else if (section <= 2 && tokens.isIdentifier(i)) {
        hidden |= !tokens.at(i - 1).equals("[") && !tokens.at(i + 1).equals("(");
      } else if (section == 4 && tokens.isIdentifier(i)) {
        labels.add(token);
      }
    }
    List<String> instructions =
        Arrays.stream(template.toString().split("\\\\n|;", -1))
            .map(line -> line.replaceAll("(\\\\[tr]|\\s)+", " ").strip().toLowerCase(Locale.ROOT))
            .filter(line -> !line.isEmpty() && !line.matches("\\.(option|syntax) .*"))
            .toList();
    return new Statement(instructions, literal, section > 0, outputs, inputs, labels, hidden);
  }

  /** A trap with the same operands, so that no prover takes them for unchanged. */
  private static String trap(Statement statement) {
    if (!statement.hasOperandLists()) {
      return "__asm__(\"ud2\")";
    }
    boolean jumps = !statement.labels().isEmpty();
    return "__asm__ %s(\"ud2\" : %s : %s : \"memory\"%s)"
        .formatted(
            jumps ? "goto" : "__volatile__",
            String.join(", ", statement.outputs().stream().map("\"=rm\""::concat).toList()),
            String.join(", ", statement.inputs().stream().map("\"g\""::concat).toList()),
            jumps ? " : " + String.join(", ", statement.labels()) : "");
  }

  private static Optional<String> translation(Statement statement) {
    List<String> code = statement.instructions();
    List<String> inputs = statement.inputs();
    if (!statement.literal() || code.isEmpty() || !statement.labels().isEmpty()) {
      return Optional.empty();
    }
    if (code.size() == 1
        && BIT_OPERATION.matcher(code.getFirst()).matches()
        && statement.outputs().size() == 1
        && inputs.size() == 1) {
      String operation = code.getFirst().substring(0, code.getFirst().indexOf(' '));
      return Optional.of(
          "(%s = %s%s%s)"
              .formatted(statement.outputs().getFirst(), PREFIX, operation, inputs.getFirst()));
    }
    boolean local = code.stream().anyMatch(LOCAL.asMatchPredicate());
    boolean calls = code.stream().anyMatch(CALL.asMatchPredicate());
    // A move by itself computes a result, and a system call may write through its inputs.
    boolean known =
        code.stream()
                .allMatch(
                    LOCAL
                        .asMatchPredicate()
                        .or(CALL.asMatchPredicate())
                        .or(MOVE.asMatchPredicate()))
            && (inputs.isEmpty() || (local && !calls));
    if (!known) {
      return Optional.empty();
    }
    List<String> steps = new ArrayList<>();
    inputs.forEach(input -> steps.add("(void)" + input));
    steps.add(calls ? PREFIX + "call()" : Barrier.IN_C);
    statement
        .outputs()
        .forEach(out -> steps.add("%1$s = (__typeof__%1$s)%2$sresult()".formatted(out, PREFIX)));
    return Optional.of("(" + String.join(", ", steps) + ")");
  }
}
