package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Replaces the variable of a constant string by its literal, where a test names it only once. */
@NullMarked
final class InlinedStrings {
  private InlinedStrings() {}

  /**
   * The statements without those variables.
   *
   * @param literals by the names of the variables
   */
  static List<String> of(List<String> statements, Map<String, String> literals) {
    List<String> lines = new ArrayList<>(statements);
    // The compiler may give equal literals one address.
    Set<String> inlined = new HashSet<>();
    literals.forEach(
        (name, literal) -> {
          Pattern word = Pattern.compile("\\b%s\\b".formatted(name));
          Pattern use =
              Pattern.compile(
                  "(?<=\\(|, |= )%s%s(?=[,);])".formatted(literal.equals("\"\"") ? "&" : "", name));
          List<String> naming = lines.stream().filter(word.asPredicate()).toList();
          if (naming.size() == 2
              && naming.getFirst().matches("(?s)char %s\\b.*".formatted(name))
              && word.matcher(naming.getLast()).results().count() == 1
              && use.matcher(naming.getLast()).find()
              && !naming.getLast().contains("== ")
              && inlined.add(literal)) {
            lines.set(
                lines.indexOf(naming.getLast()),
                use.matcher(naming.getLast()).replaceFirst(Matcher.quoteReplacement(literal)));
            lines.remove(naming.getFirst());
          }
        });
    return lines;
  }
}
