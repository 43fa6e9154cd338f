package org.farkas.emit.cpp;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Printer;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Declaration;

/** Short names for the long library types of which several tests declare variables. */
final class TypeAliases {
  private static final Pattern LONG_TYPE = Pattern.compile("std::\\w+<[\\w:<>(),&* ]{60,}>");

  private final Map<String, String> byType = new LinkedHashMap<>();

  /** Starts from the statements of all tests. */
  TypeAliases(List<Statement> statements) {
    Set<String> seen = new HashSet<>();
    for (Statement statement : statements) {
      if (statement instanceof Declaration(Text(String type), String name, _)
          && LONG_TYPE.matcher(type).matches()
          && !seen.add(type)) {
        String stem = "farkas_%s_type".formatted(name);
        byType.putIfAbsent(type, byType.containsValue(stem) ? stem + byType.size() : stem);
      }
    }
  }

  String definitions(Printer printer) {
    return byType.entrySet().stream()
        .map(
            each ->
                "\nusing %s = %s;\n"
                    .formatted(each.getValue(), printer.print(new Text(each.getKey()))))
        .collect(Collectors.joining());
  }

  /** A statement with the alias in place of the type that it declares. */
  Statement applied(Statement statement) {
    if (!(statement instanceof Declaration(Text(String type), _, _)) || !byType.containsKey(type)) {
      return statement;
    }
    String alias = Objects.requireNonNull(byType.get(type));
    return statement.map(
        whole ->
            whole.map(
                it -> it instanceof Text(String code) ? new Text(code.replace(type, alias)) : it));
  }
}
