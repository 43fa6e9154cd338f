package org.farkas.app.project.library;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.library.api.PlainTypes;
import org.farkas.library.api.SystemStubs;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.InstalledLibraries;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** What stands in for the symbols that the files of a C library need and do not define. */
@NullMarked
final class LibraryExternals {
  /** By symbol, the function of the suite that replaces it. The others are real. */
  final Map<String, String> replacements = new TreeMap<>();

  /** The functions that the project declares, and that nothing defines. They get fakes. */
  final List<FunctionInfo> missing = new ArrayList<>();

  /** The definitions of such variables, which start as zeros. */
  final StringBuilder variables = new StringBuilder();

  /** The linker's flags for the other libraries that it uses. */
  final List<String> libraries = new ArrayList<>();

  /**
   * What limits the choice.
   *
   * @param committed the replacements of the committed suite, on which its tests rely
   * @param refused symbols for which no test may reach a stub, unless they allocate
   * @param redirects whether the suite can redirect the calls of the library
   */
  record Terms(Map<String, String> committed, Set<String> refused, boolean redirects) {}

  LibraryExternals(List<LibraryFile> files, Terms terms, LibraryContext context)
      throws IOException {
    Set<String> symbols = Externals.of(files.stream().map(LibraryFile::symbols).toList());
    symbols.addAll(terms.refused);
    Set<String> others = new TreeSet<>();
    for (String each : symbols) {
      replacement(each, terms)
          .ifPresentOrElse(it -> replacements.put(each, it), () -> others.add(each));
    }
    Set<String> undefined =
        LibraryProgram.undefined(
            others, files.getFirst().flags().toolchain(), false, List.of(), context.newFolder());
    for (LibraryFile file : files) {
      if (undefined.stream().anyMatch(file.symbols().needed()::contains)) {
        takeDeclared(file.declarations(context), undefined, terms.refused);
      }
    }
    if (!undefined.isEmpty()) {
      libraries.addAll(InstalledLibraries.flagsFor(undefined));
      LibraryProgram.undefined(
              undefined,
              files.getFirst().flags().toolchain(),
              false,
              libraries,
              context.newFolder())
          .forEach(it -> replacements.put(it, Externals.UNEXPECTED));
    }
  }

  private static Optional<String> replacement(String symbol, Terms terms) {
    if (Externals.isAllocator(symbol)) {
      return Optional.of("farkas_" + symbol);
    } else if (terms.committed.containsKey(symbol)) {
      return Optional.ofNullable(terms.committed.get(symbol));
    } else if (terms.redirects && !terms.refused.contains(symbol)) {
      return SystemStubs.of(symbol);
    }
    return Optional.of(Externals.UNEXPECTED).filter(_ -> SystemStubs.isNeeded(symbol));
  }

  /** Takes from the undefined symbols those that the project itself declares. */
  private void takeDeclared(
      HeaderDeclarations declared, Set<String> undefined, Set<String> refused) {
    for (FunctionInfo each : declared.functions()) {
      if (undefined.remove(each.name())) {
        if (refused.contains(each.name()) || PlainTypes.of(each.type(), false).isEmpty()) {
          replacements.put(each.name(), Externals.UNEXPECTED);
        } else {
          missing.add(each);
        }
      }
    }
    new TreeMap<>(declared.variables())
        .forEach(
            (name, bytes) -> {
              // A variable of unknown size stays undefined, so that the link names it.
              if (undefined.remove(name) && bytes > 0) {
                variables.append(
                    "char stub_%1$s[%2$d] __asm__(\"%1$s\") __attribute__((aligned(16)));\n"
                        .formatted(name, bytes));
              }
            });
  }
}
