package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.text.Tokens;
import org.farkas.library.api.UsageExamples;
import org.jspecify.annotations.NullMarked;

/** The literals in the sources of a library, and the members that each of its functions names. */
@NullMarked
final class LibraryLiterals {
  private static final Pattern NUMBER =
      Pattern.compile("(0[xX]\\p{XDigit}{1,8}|[1-9]\\d{0,9})[uUlL]*");
  private static final Pattern CHARACTER = Pattern.compile("'[ -&(-\\[\\]-~]'");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"\\n]{2,200})\"");

  final Set<String> strings = new LinkedHashSet<>();
  final Set<Long> numbers = new LinkedHashSet<>();
  private final List<Tokens> files = new ArrayList<>();

  /** Takes a text with one byte in each char. */
  void read(String text) {
    UsageExamples literals = new UsageExamples(Set.of(), Set.of());
    literals.read(text);
    strings.addAll(literals.strings);
    files.add(new Tokens(text));
    for (String each : files.getLast().texts().toList()) {
      Matcher number = NUMBER.matcher(each);
      if (number.matches()) {
        numbers.add(Long.decode(number.group(1)));
      } else if (CHARACTER.matcher(each).matches()) {
        strings.add(each.substring(1, 2));
      }
    }
  }

  /** The texts in quotes in the comments of a header, which often are examples. */
  static Stream<String> examplesIn(String header) {
    return QUOTED.matcher(new Tokens(header).comments()).results().map(it -> it.group(1));
  }

  /** Empty if the sources do not define the function, or do so through a macro. */
  Set<String> membersOf(String function) {
    for (Tokens tokens : files) {
      for (int i = tokens.next(0, function); i < tokens.size(); i = tokens.next(i + 1, function)) {
        int open = tokens.is(i + 1, "(") ? tokens.next(i + 2, ")") + 1 : tokens.size();
        if (tokens.is(open, "{")) {
          return IntStream.range(open, tokens.next(open + 1, "}"))
              .filter(it -> tokens.is(it - 1, ".", "->"))
              .mapToObj(tokens::text)
              .collect(Collectors.toSet());
        }
      }
    }
    return Set.of();
  }
}
