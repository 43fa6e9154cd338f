package org.farkas.frontend.clang.driver;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Finds the compilers of this machine. */
@NullMarked
public final class InstalledCompilers {
  /** The compilers that builds have named in this process. Stored results can add none. */
  private static final Set<Path> TRUSTED = ConcurrentHashMap.newKeySet();

  private InstalledCompilers() {}

  /** The compiler that {@code make} and CMake take if nothing names one. */
  public static Optional<Path> usual(Language language) {
    Stream<String> names =
        language == Language.C
            ? Stream.of("cc", "gcc", "clang")
            : Stream.of("c++", "g++", "clang++");
    return names.flatMap(name -> Executables.find(name).stream()).findFirst();
  }

  /** The same for the target of some flags. */
  static Optional<Path> usual(Language language, List<String> flags) {
    return CrossTarget.of(flags).isEmpty()
        ? inPlaceOfUsual(language, flags).or(() -> usual(language))
        : CrossTarget.tripleOf(flags)
            .flatMap(triple -> find(triple + "-" + language.gnuCompiler()));
  }

  /**
   * A later gcc on the PATH, if a program has 32 bits here and the usual compiler cannot link it.
   */
  static Optional<Path> inPlaceOfUsual(Language language, List<String> flags) {
    if (!FlagMeanings.narrow(CrossFlags.forHost(flags))
        || usual(language).filter(each -> !hasNarrowLibraries(each)).isEmpty()) {
      return Optional.empty();
    }
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
        .flatMap(folder -> Executables.find(List.of(language.gnuCompiler()), folder).stream())
        .filter(InstalledCompilers::hasNarrowLibraries)
        .findFirst();
  }

  private static boolean hasNarrowLibraries(Path compiler) {
    return new CompilerQuery(compiler, Path.of("")).hasNarrowLibraries();
  }

  /** Allows {@link #find} to take a compiler by its path. */
  public static void trust(Path compiler) {
    TRUSTED.add(compiler);
  }

  /**
   * The compiler of a name, or of a path that may start at the project's root. Of a path that no
   * build has named, only the file name counts.
   */
  static Optional<Path> find(String name) {
    String file = name.substring(name.lastIndexOf('/') + 1);
    String path = name.startsWith("./") ? name.substring(1) : name;
    return TRUSTED.stream()
        .filter(each -> name.contains("/") && each.toString().endsWith(path))
        .findAny()
        .or(() -> BuildCompiler.isUsualName(file) ? Executables.find(file) : Optional.empty());
  }
}
