package org.farkas.library.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Makes names for the variables and functions of a suite from those of the library. */
@NullMarked
public final class Identifiers {
  private static final Pattern RESERVED =
      Pattern.compile(
          "i|it|all|index|count|before|outer|thrown|results|errno|bool|char|int|long|short|float|double|void|enum|struct|union|case|default|auto|const|static|register|signed|unsigned|switch|return|break|if|do|for|while|unix|linux|std|class|new|delete|this|template|operator|namespace|public|private|friend|using|try|catch|throw|and|or|not|xor|true|false|export|virtual|explicit|inline|extern|typename|concept|requires|(farkas|expect|fake|stub|test|show|row)_.*");

  private static final Map<String, String> OPERATORS =
      Map.ofEntries(
          Map.entry("==", "equals"),
          Map.entry("!=", "differs"),
          Map.entry("<", "less"),
          Map.entry("<=", "at_most"),
          Map.entry(">", "greater"),
          Map.entry(">=", "at_least"),
          Map.entry("<=>", "compare"),
          Map.entry("=", "assign"),
          Map.entry("+", "plus"),
          Map.entry("-", "minus"),
          Map.entry("*", "star"),
          Map.entry("/", "divide"),
          Map.entry("+=", "add"),
          Map.entry("-=", "subtract"),
          Map.entry("++", "increment"),
          Map.entry("--", "decrement"),
          Map.entry("<<", "insert"),
          Map.entry(">>", "extract"),
          Map.entry("!", "not"),
          Map.entry("[]", "index"),
          Map.entry("()", "call"));

  private Identifiers() {}

  /** Of a C++ function, its class or namespace, and its name. */
  public static String ofFunction(String function) {
    List<String> scopes = List.of(function.replaceFirst("(operator\\W).*::", "$1").split("::", -1));
    String name = scopes.getLast();
    String owner = scopes.size() == 1 ? "" : scopes.get(scopes.size() - 2).replaceFirst("<.*", "");
    if (name.replaceFirst("<.*", "").equals(owner)) {
      name = "constructor";
    } else if (name.matches("operator\\W+")) {
      name = OPERATORS.getOrDefault(name.substring("operator".length()), "operator");
    }
    return (owner.isEmpty() ? name : owner + "_" + name).replaceAll("\\W+", "_");
  }

  /** The words of a type in lower case, joined by underscores, without its scope and its suffix. */
  static String ofType(String spelling) {
    return spelling
        .replaceFirst("^[^<]*\\(.*|^std::function<.*", "callback")
        .replaceFirst("<.*", "")
        .replaceFirst("^std::\\w*stream$", "stream")
        .replaceFirst(".*(::| )", "")
        .replaceAll("([A-Z])([A-Z][a-z])", "$1_$2")
        .replaceAll("([a-z])([A-Z])", "$1_$2")
        .toLowerCase(Locale.ROOT)
        .replaceFirst("(_(.|struct|type|\\d+)?)+$", "")
        .replaceFirst("^_+", "")
        .replaceFirst("^(?![a-z]).*", "object");
  }

  /** The last of those words. */
  static String ofObject(String spelling) {
    return ofType(spelling).replaceFirst(".*_", "").replaceFirst("^(?![a-z]).*", "object");
  }

  /** A name that starts like a stem, and that is neither a keyword nor taken. */
  static String free(String stem, Predicate<String> isDeclared, Predicate<String> isTaken) {
    String start = RESERVED.matcher(stem).matches() || isDeclared.test(stem) ? "the_" + stem : stem;
    String name = start;
    for (int number = 2; isTaken.test(name) || isDeclared.test(name); number++) {
      name = start + number;
    }
    return name;
  }
}
