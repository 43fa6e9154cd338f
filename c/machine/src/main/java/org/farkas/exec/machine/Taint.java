package org.farkas.exec.machine;

import java.math.BigInteger;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.memory.Addresses;
import org.farkas.expr.Term;

/** The variables in a term that are no inputs; {@link Taints} finds them. */
record Taint(List<Term> variables) {
  /** How variables are named that stand for what lies in memory which nothing has written. */
  static final String UNSET = "unset:";

  private static final Pattern WRITTEN =
      Pattern.compile("(?:" + UNSET + ")?(\\w+)#\\d+\\.\\d+\\.\\d+");

  boolean indeterminate() {
    return variables.stream().anyMatch(v -> v.kind() == Term.VariableKind.INDETERMINATE);
  }

  boolean approximate() {
    return variables.stream().anyMatch(v -> v.kind() == Term.VariableKind.APPROXIMATE);
  }

  /** Gives addresses values that look like addresses. */
  void suggestValues(State state) {
    Map<Term, BigInteger> likely = new IdentityHashMap<>();
    for (Term variable : variables) {
      if (!state.model().mentions(variable)) {
        Addresses.likelyValue(variable)
            .ifPresent(value -> likely.put(variable, BigInteger.valueOf(value)));
      }
    }
    if (!likely.isEmpty()) {
      state.suggest(likely);
    }
  }

  /** Whether it depends on memory that a test's stub might have written, and has not. */
  boolean unset() {
    return variables.stream().anyMatch(variable -> variable.name().startsWith(UNSET));
  }

  /** The function whose stub has not written it; only valid if it is {@link #unset}. */
  String unsetBy() {
    String name =
        variables.stream()
            .map(Term::name)
            .filter(each -> each.startsWith(UNSET))
            .findFirst()
            .orElseThrow();
    return LibraryNames.spelled(name.substring(UNSET.length(), name.indexOf('#')));
  }

  /**
   * The function that may have written a value in it, by how {@link UnknownContents} names them.
   */
  Optional<String> writer() {
    return variables.stream()
        .map(variable -> WRITTEN.matcher(variable.name()))
        .filter(Matcher::matches)
        .map(name -> name.group(1))
        .findFirst();
  }

  /** Whether it depends on where an object lies. */
  boolean addresses() {
    return !addressVariables().isEmpty();
  }

  List<Term> addressVariables() {
    return variables.stream().filter(Addresses::isAddress).toList();
  }

  /** For a reader. */
  String description() {
    return addresses()
        ? "the numeric address of an object"
        : variables.stream()
            .filter(v -> v.kind() == Term.VariableKind.APPROXIMATE)
            .map(Term::name)
            .findFirst()
            .map(Taint::described)
            .orElse("an indeterminate value");
  }

  /** What a variable stands for, by how {@link Stubs} and {@link UnnamedBytes} name theirs. */
  private static String described(String variable) {
    int number = variable.indexOf('#');
    if (number > 0) {
      int from = variable.startsWith(UNSET) ? UNSET.length() : 0;
      String function = LibraryNames.spelled(variable.substring(from, number));
      return "the result of " + function + "(), which is not computed exactly";
    }
    return variable.startsWith(UnnamedBytes.PREFIX)
        ? "padding bytes of an input, or bytes of an unsupported type"
        : "a value that is not computed exactly";
  }
}
