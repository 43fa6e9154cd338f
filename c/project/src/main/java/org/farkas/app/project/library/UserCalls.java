package org.farkas.app.project.library;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.engine.LibraryProgram;
import org.jspecify.annotations.NullMarked;

/** What the user's options say about the calls of a C++ library. */
@NullMarked
final class UserCalls {
  private UserCalls() {}

  static CppInterface withFixtures(CppInterface all, List<LibraryOptions.Fixture> fixtures) {
    for (LibraryOptions.Fixture each : fixtures) {
      if (all.calls().stream().noneMatch(it -> it.name().equals(each.function()))) {
        throw LibraryProgram.failure(
            "%s has no function %s that a test can call; correct the fixtures"
                .formatted(each.file(), each.function()));
      }
    }
    return all.withFixtures(
        fixtures.stream().map(LibraryOptions.Fixture::function).collect(Collectors.toSet()));
  }

  /**
   * The calls that are left to the searches of their functions, or that the caller does not want.
   */
  static Set<CppInterface.Call> restricted(
      CppLibrary library,
      List<LateBatch> late,
      CppInterface declared,
      Predicate<CppInterface.Call> wanted) {
    Map<String, ModuleSource> definers = new TreeMap<>();
    for (LibraryFile file : library.own) {
      for (var function : file.measured().map(it -> it.model().functions()).orElse(List.of())) {
        definers.putIfAbsent(
            function.qualifiedName(),
            file.sources().stream()
                .filter(it -> Path.of(function.where().file()).endsWith(it.file()))
                .findFirst()
                .orElse(file.source()));
      }
    }
    return declared.calls().stream()
        .filter(
            it ->
                !wanted.test(it)
                    || !library.isUnrestricted(
                        it.name(),
                        definers.containsKey(it.name())
                            ? Stream.of(definers.get(it.name()))
                            : late.stream().flatMap(batch -> batch.sources().stream())))
        .collect(Collectors.toSet());
  }
}
