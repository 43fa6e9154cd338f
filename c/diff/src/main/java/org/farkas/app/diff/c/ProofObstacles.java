package org.farkas.app.diff.c;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.frontend.clang.outline.CompilerFreedom;
import org.jspecify.annotations.NullMarked;

/**
 * Why a proof about clang's code of a module might not hold for the program that the build makes.
 */
@NullMarked
final class ProofObstacles {
  private static final String ORDER =
      "it may depend on the order of evaluation, which the compiler chooses";

  private final Map<String, String> bySymbol = new HashMap<>();
  private final Set<String> unordered = new HashSet<>();
  private final ModuleDiff module;

  ProofObstacles(ModuleDiff module) {
    this.module = module;
    ProjectDiff project = module.project;
    Map<String, CompilerFreedom> was = functions(project.before, module.oldFiles);
    Map<String, CompilerFreedom> now = functions(project.after, module.newFiles);
    Set<String> edited = module.changes.edited();
    unordered.stream()
        .filter(it -> edited.contains(it) || project.files.recounted.contains(it))
        .forEach(it -> add(it, ORDER));
    now.forEach(
        (symbol, function) -> {
          long earlier =
              Optional.ofNullable(was.get(symbol))
                  .map(CompilerFreedom::callsAfterBlocks)
                  .orElse(0L);
          boolean stored =
              Optional.ofNullable(was.get(symbol)).filter(CompilerFreedom::storesLocal).isPresent();
          if ((function.storesLocal() && (!stored || edited.contains(symbol)))
              || function.callsAfterBlocks() > earlier) {
            add(symbol, "it may use a local variable after its block");
          }
        });
    project
        .build
        .unread()
        .ifPresent(
            file ->
                project.after.code(module.newFiles).stream()
                    .flatMap(it -> it.bitcode().symbols().needed().stream())
                    .forEach(
                        it ->
                            add(
                                it,
                                "it uses %s, which may depend on the changed %s"
                                    .formatted(Demangler.readable(it), file))));
  }

  private Map<String, CompilerFreedom> functions(ProjectVersion version, List<Path> files) {
    Map<String, CompilerFreedom> all = new HashMap<>();
    for (Path file : files) {
      // Both versions share the compiled code of an untouched file.
      ProjectVersion reader =
          module.project.files.touched.contains(file) ? version : module.project.after;
      reader
          .outlines(Set.of(file))
          .flatMap(it -> it.functions().stream())
          .filter(it -> it.unordered() || it.storesLocal() || it.callsAfterBlocks() > 0)
          .forEach(
              function ->
                  reader
                      .code(file)
                      .symbolsAt(function.file(), function.line())
                      .forEach(
                          symbol -> {
                            all.put(symbol, function);
                            if (function.unordered()) {
                              unordered.add(symbol);
                            }
                          }));
    }
    return all;
  }

  private void add(String symbol, String reason) {
    module.changes.reaching(Set.of(symbol)).forEach(it -> bySymbol.putIfAbsent(it, reason));
  }

  /** Clang may give the same code to two texts of which only one fixes the order. */
  Optional<String> of(List<String> symbols, boolean rewritten) {
    return rewritten && !Collections.disjoint(unordered, symbols)
        ? Optional.of(ORDER)
        : symbols.stream().flatMap(it -> Stream.ofNullable(bySymbol.get(it))).findFirst();
  }
}
