package org.farkas.app.committed.text;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The generated code that only some tests of a suite share: set-up, aliases and imports. */
@NullMarked
final class Helpers {
  private static final Pattern OF_C =
      Pattern.compile(
          "(CASE_OF|farkas_set_up|(clear|watch)_variables_of)_\\w+|farkas_\\w+_type\\d*(_\\w+)?");

  private static final Pattern POINTER_STUB = Pattern.compile("\\b(pointer_stub|\\w+?_fake)_\\d+");

  private Helpers() {}

  private static boolean isHelper(SuiteText suite, Piece piece) {
    return suite.isJava()
        ? !piece.opensClass()
            && !piece.name().isEmpty()
            && !piece.tokens().is(0, "import", "package")
        : OF_C.matcher(piece.name()).matches();
  }

  /** Renames the helpers of a new suite that would replace others on which old tests rely. */
  static SuiteText apartFrom(SuiteText old, SuiteText printed) {
    Map<String, Set<String>> stamps =
        old.support()
            .collect(
                Collectors.groupingBy(
                    Piece::name, Collectors.mapping(Piece::stamp, Collectors.toSet())));
    SuiteText suite = printed;
    for (Map<String, String> names = new HashMap<>(); ; names.clear()) {
      for (Piece each : suite.support().filter(it -> isHelper(printed, it)).toList()) {
        if (!stamps.getOrDefault(each.name(), Set.of(each.stamp())).contains(each.stamp())) {
          // Unlike a counter, the stamp gives two branches different names.
          names.put(
              each.name(),
              each.name() + (old.isJava() ? "" : "_") + Integer.parseInt(each.stamp(), 16) % 1000);
        }
      }
      if (names.isEmpty()) {
        return suite;
      }
      suite = suite.renamed(names);
    }
  }

  /** Stubs for function pointers are numbered by their first use. Each type keeps its old name. */
  static SuiteText numberedLike(SuiteText old, SuiteText printed) {
    Map<String, String> before = pointerStubs(old);
    Set<String> taken = new HashSet<>(before.values());
    Map<String, String> names = new HashMap<>();
    pointerStubs(printed)
        .forEach(
            (type, name) ->
                names.put(
                    name,
                    before.computeIfAbsent(
                        type,
                        _ ->
                            Stream.iterate(before.size() + 1, i -> i + 1)
                                .map(i -> name.replaceFirst("\\d+$", "") + i)
                                .filter(taken::add)
                                .findFirst()
                                .orElseThrow())));
    return names.isEmpty()
        ? printed
        : printed.map(
            piece ->
                POINTER_STUB
                    .matcher(piece.text())
                    .replaceAll(it -> names.getOrDefault(it.group(), it.group())));
  }

  /**
   * Old tests name the variables of the C++ stubs, so a stub that is printed again keeps its own.
   */
  static SuiteText withStubVariablesOf(SuiteText old, SuiteText printed) {
    Map<String, String> before = stubVariables(old);
    if (before.isEmpty()) {
      return printed;
    }
    Set<String> taken = printed.words();
    Map<String, String> names = new HashMap<>();
    stubVariables(printed)
        .forEach(
            (head, name) ->
                Optional.ofNullable(before.get(head))
                    .filter(it -> !taken.contains(it))
                    .ifPresent(it -> names.put(name, it)));
    return printed.renamed(names);
  }

  /** By the declaration of each C++ stub, the variable with its plan. */
  private static Map<String, String> stubVariables(SuiteText suite) {
    Map<String, String> variables = new HashMap<>();
    for (Piece each : suite.support().filter(it -> it.tokens().is(0, "inline")).toList()) {
      List<String> words = each.tokens().texts().toList();
      int call = Collections.indexOfSubList(words, List.of("farkas_call", "("));
      if (call >= 0) {
        // The initialisers of a constructor are no part of its declaration.
        variables.put(
            each.key().replaceFirst("(\\) (noexcept )?): .*", "$1"), each.tokens().text(call + 2));
      }
    }
    return variables;
  }

  private static Map<String, String> pointerStubs(SuiteText suite) {
    Map<String, String> byType = new LinkedHashMap<>();
    for (Piece each :
        suite
            .support()
            .filter(
                it ->
                    POINTER_STUB.matcher(it.name()).matches()
                        && it.mentions("{")
                        && it.tokens().is(0, "static"))
            .toList()) {
      String type = each.key().replace(each.name(), "");
      while (byType.putIfAbsent(type, each.name()) != null) {
        type += "'";
      }
    }
    return byType;
  }

  /** Removes the generated helpers that nothing uses, of which compilers would warn. */
  static SuiteText withoutUnused(SuiteText merged, SuiteText old, Set<String> teamCode) {
    Map<String, Long> uses =
        merged
            .pieces()
            .flatMap(it -> it.tokens().texts().distinct())
            .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
    Set<Piece> unused =
        merged
            .support()
            .filter(
                it ->
                    merged.isJava()
                        ? it.tokens().is(0, "import", "private")
                        : isHelper(merged, it)
                            || (it.tokens().is(0, "static")
                                && it.tokens().is(it.tokens().size() - 1, "}")
                                && !it.mentions("__attribute__")
                                && !it.name().startsWith("farkas_")))
            .filter(it -> uses.getOrDefault(it.name(), 0L) == 1 && !teamCode.contains(it.stamp()))
            .collect(Collectors.toSet());
    return unused.isEmpty()
        ? withSortedImports(merged, old)
        : withoutUnused(merged.map(it -> unused.contains(it) ? "" : it.text()), old, teamCode);
  }

  /** Moves the macro of a table up, if a new row stands before it. */
  static SuiteText withTablesFirst(SuiteText suite) {
    Set<Piece> defined = new HashSet<>();
    return suite.map(
        piece ->
            piece.isTable()
                ? (defined.add(piece) ? piece.text() : "")
                : suite.tableOf(piece).filter(defined::add).map(Piece::text).orElse("")
                    + piece.text());
  }

  private static List<Piece> imports(SuiteText suite) {
    return suite.pieces().filter(it -> suite.isJava() && it.tokens().is(0, "import")).toList();
  }

  private static SuiteText withSortedImports(SuiteText merged, SuiteText old) {
    List<Piece> imports = imports(merged);
    if (imports.isEmpty() || Piece.join(imports).equals(Piece.join(imports(old)))) {
      return merged;
    }
    String sorted =
        Stream.of(true, false)
            .map(
                statics ->
                    imports.stream()
                        .filter(it -> it.tokens().is(1, "static") == statics)
                        .sorted(Comparator.comparing(it -> it.key().replace(";", "")))
                        .map(it -> it.text().stripLeading())
                        .collect(Collectors.joining()))
            .filter(it -> !it.isEmpty())
            .collect(Collectors.joining("\n"));
    boolean atStart = merged.pieces().findFirst().equals(Optional.of(imports.getFirst()));
    return merged.map(
        it ->
            it.equals(imports.getFirst())
                ? (atStart ? "" : "\n") + sorted
                : imports.contains(it) ? "" : it.text());
  }
}
