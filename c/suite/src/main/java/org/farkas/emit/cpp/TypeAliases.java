package org.farkas.emit.cpp;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Short names for the long library types of which several tests declare variables. */
@NullMarked
final class TypeAliases {
  private static final Pattern DECLARATION =
      Pattern.compile("(?s) *(std::\\w+<[\\w:<>(),&* ]{60,}?>) (\\w+)(?: =|[;({]).*");

  private final Map<String, String> byType = new LinkedHashMap<>();

  /** Starts from the statements of all tests. */
  TypeAliases(List<String> statements) {
    Set<String> seen = new HashSet<>();
    for (String statement : statements) {
      Matcher line = DECLARATION.matcher(statement);
      if (line.matches() && !seen.add(line.group(1)) && !byType.containsKey(line.group(1))) {
        String stem = "farkas_%s_type".formatted(line.group(2));
        byType.put(line.group(1), byType.containsValue(stem) ? stem + byType.size() : stem);
      }
    }
  }

  String definitions() {
    return byType.entrySet().stream()
        .map(each -> "\nusing %s = %s;\n".formatted(each.getValue(), each.getKey()))
        .collect(Collectors.joining());
  }

  /** A statement with the alias in place of the type that it declares. */
  String applied(String statement) {
    Matcher line = DECLARATION.matcher(statement);
    String alias = line.matches() ? byType.get(line.group(1)) : null;
    return alias == null ? statement : statement.replace(line.group(1), alias);
  }
}
