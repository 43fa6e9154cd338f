package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.frontend.scan.Declaration;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses from the text of a project's files which of them define a symbol, so that only a few have
 * to be compiled.
 */
@NullMarked
public final class DefinitionIndex {
  /** A shorter word occurs in too many names by chance. */
  private static final int MIN_PART_LENGTH = 4;

  private static final int MAX_GUESSES = 4;

  private static final String OPERATOR = "operator";

  /** The ways in which a name stands at file scope. */
  private enum Use {
    /** In C, before a parameter list and a body. */
    FUNCTION,
    /** In C, as a variable, a prototype or the argument of a macro. */
    OTHER,
    /** In C, as a macro's argument in the head of a function, as in {@code API(open)(…) {…}}. */
    PART,
    /** In C++, as {@code name}, {@code Scope::name} or {@code Scope::}. */
    CPP
  }

  private record Key(Use use, String name) {}

  private final Map<Key, SequencedSet<ModuleSource>> definers = new HashMap<>();
  private final Map<Path, List<Declaration>> declarations = new ConcurrentHashMap<>();

  DefinitionIndex(Path root, List<ModuleSource> files) {
    for (ModuleSource file : files) {
      Declaration.in(root.resolve(file.file()), Language.of(file.file()) == Language.CPP)
          .forEach(each -> add(each, file));
    }
  }

  private void add(Declaration declaration, ModuleSource file) {
    List<String> head = declaration.head();
    if (head.isEmpty()
        || head.contains("static")
        || (!declaration.braces() && head.contains("extern") && !head.contains("="))) {
      return;
    }
    boolean cpp = Language.of(file.file()) == Language.CPP;
    boolean hasBody = declaration.braces() && head.getLast().equals(")");
    int depth = 0;
    for (int i = 0; i < head.size() && !(cpp && head.get(i).equals("=")); i++) {
      String word = head.get(i);
      String next = i + 1 < head.size() ? head.get(i + 1) : ";";
      depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
      boolean declared = depth == 0 && "(=[,;".contains(next);
      if (cpp && (declared || (depth == 0 && word.equals(OPERATOR)))) {
        boolean qualified = i >= 3 && head.subList(i - 2, i).equals(List.of(":", ":"));
        String scope = qualified ? head.get(i - 3) + "::" : "";
        add(Use.CPP, scope + word, file);
        add(Use.CPP, scope, file);
      } else if (declared) {
        add(hasBody && next.equals("(") ? Use.FUNCTION : Use.OTHER, word, file);
      } else if (!cpp && depth == 1 && next.equals(")") && head.get(i - 1).equals("(")) {
        add(Use.PART, word, file);
      }
    }
  }

  private void add(Use use, String name, ModuleSource file) {
    definers.computeIfAbsent(new Key(use, name), _ -> new LinkedHashSet<>()).add(file);
  }

  /** Whether some C file has the text of an external function of this name. */
  boolean hasFunction(String name) {
    return definers.containsKey(new Key(Use.FUNCTION, name));
  }

  /** The C files that may define a symbol, the likeliest first. */
  List<ModuleSource> candidates(String symbol) {
    Stream<ModuleSource> guesses =
        Stream.concat(
            in(Use.OTHER, symbol),
            partsOf(symbol)
                .flatMap(part -> Stream.concat(in(Use.PART, part), in(Use.FUNCTION, part))));
    return Stream.concat(in(Use.FUNCTION, symbol), guesses.distinct().limit(MAX_GUESSES))
        .distinct()
        .toList();
  }

  /** What a C++ file or header declares at file scope. It is read on demand. */
  List<Declaration> declaredIn(Path file) {
    return declarations.computeIfAbsent(file, _ -> Declaration.in(file, true));
  }

  /** The C++ files that may define a member of a class; any member for the empty name. */
  List<ModuleSource> withMember(String owner, String name) {
    return in(Use.CPP, owner + "::" + name).toList();
  }

  /** The scopes of a symbol, and then its name. A destructor has that of its class. */
  public static List<String> names(String symbol) {
    String name =
        Demangler.readable(symbol)
            .replaceFirst("^[\\w -]+ (for|to) ", "")
            .replaceFirst("\\boperator\\b.*", OPERATOR)
            .replaceAll("\\[abi:\\w+]|~|[(<].*", "");
    return List.of(name.split("::", -1));
  }

  /** The files of both languages that may define a symbol, the likeliest first. */
  Stream<ModuleSource> candidatesForCpp(String symbol) {
    List<String> parts = names(symbol);
    String last = parts.getLast();
    Stream<String> keys =
        symbol.matches("_ZT[VIST].*")
            ? Stream.of(last + "::")
            : Stream.of(parts.get(Math.max(0, parts.size() - 2)) + "::" + last, last);
    return Stream.concat(
        keys.flatMap(key -> in(Use.CPP, key)).distinct().limit(MAX_GUESSES),
        symbol.startsWith("_Z") ? Stream.empty() : candidates(symbol).stream());
  }

  /** What a macro may have made a name from, the longest first: at least half of it. */
  private static Stream<String> partsOf(String name) {
    int least = Math.max(MIN_PART_LENGTH, name.length() / 2);
    return IntStream.iterate(name.length(), length -> length >= least, length -> length - 1)
        .boxed()
        .flatMap(
            length ->
                IntStream.rangeClosed(0, name.length() - length)
                    .mapToObj(start -> name.substring(start, start + length)));
  }

  private Stream<ModuleSource> in(Use use, String name) {
    return definers.getOrDefault(new Key(use, name), new LinkedHashSet<>()).stream();
  }
}
