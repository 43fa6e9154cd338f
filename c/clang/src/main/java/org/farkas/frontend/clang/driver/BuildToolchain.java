package org.farkas.frontend.clang.driver;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The compiler that builds a file, and how Farkas's own clang follows it.
 *
 * <p>A file's flags name its compiler with a mark, unless it is the usual one. So stored results
 * need no further member, and they work on a machine with another compiler.
 *
 * @param clang Farkas's own
 * @param compiler empty if this machine lacks it
 * @param standIn whether the build names a compiler that is not installed, and this is the usual
 *     one
 * @param named the name or path of the compiler for suites; empty if it is the usual one
 * @param macros its predefined macros; for a missing cross-compiler, those of the machine's gcc
 * @param clangFlags what Farkas's clang needs to read the same headers and lines
 */
@NullMarked
public record BuildToolchain(
    Language language,
    Path clang,
    Optional<Path> compiler,
    boolean cross,
    boolean standIn,
    String named,
    Map<String, String> macros,
    List<String> clangFlags) {
  public static final String MARK = "--compiler=";

  /** The flags that change which system headers a compiler reads. */
  private static final Pattern OF_HEADERS =
      Pattern.compile("-m(32|64)|--sysroot=.*|-nostd(lib)?inc(\\+\\+)?");

  /** A toolchain of which only a clang is known. */
  public static BuildToolchain ofClang(Language language, Path clang) {
    return new BuildToolchain(
        language, clang, Optional.empty(), false, false, "", Map.of(), List.of());
  }

  /** The toolchain of a file with these flags. */
  public static BuildToolchain of(Language language, List<String> flags) {
    String name =
        flags.reversed().stream()
            .filter(flag -> flag.startsWith(MARK))
            .map(flag -> flag.substring(MARK.length()))
            .findFirst()
            .orElse("");
    boolean cross = CrossTarget.of(flags).isPresent();
    Optional<Path> compiler =
        InstalledCompilers.find(name).or(() -> InstalledCompilers.usual(language, flags));
    Optional<CompilerFacts> facts = compiler.flatMap(each -> facts(each, language, flags));
    // The machine's gcc shows whether code depends on a cross-compiler that is not installed.
    Optional<CompilerFacts> asked =
        facts.isPresent() || !cross
            ? facts
            : Executables.find(language.gnuCompiler())
                .flatMap(it -> facts(it, language, List.of()));
    String named;
    if (cross || name.isEmpty()) {
      named = InstalledCompilers.inPlaceOfUsual(language, flags).map(Path::toString).orElse("");
    } else {
      // Suites are built in another folder than the project's root.
      named = name.startsWith("./") ? compiler.map(Path::toString).orElse("") : name;
    }
    return new BuildToolchain(
        language,
        ClangTools.unpacked().clang(),
        facts.isPresent() ? compiler : Optional.empty(),
        cross,
        flags.contains(NotModelled.MISSING_COMPILER),
        named,
        asked.map(CompilerFacts::macros).orElse(Map.of()),
        cross || facts.isEmpty()
            ? List.of()
            : Stream.concat(
                    headerFlags(facts.get(), language, flags).stream(),
                    OpenMpHeader.flags(facts.get(), flags))
                .toList());
  }

  /** For a file without a build: the usual compiler's standard, if it is newer than Farkas's. */
  public static List<String> impliedFlags(Language language, List<String> flags) {
    return InstalledCompilers.usual(language, flags).stream()
        .flatMap(compiler -> impliedFlags(compiler, language, flags).stream())
        .filter(flag -> flag.matches("-std=gnu(\\+\\+)?2\\d"))
        .toList();
  }

  /** The flags that a build's compiler implies: its default standard, and its mark. */
  static List<String> impliedFlags(Path compiler, Language language, List<String> flags) {
    Optional<CompilerFacts> facts = facts(compiler, language, flags);
    if (facts.isEmpty()) {
      return List.of();
    }
    List<String> implied = new ArrayList<>();
    if (flags.stream().noneMatch(it -> it.matches("-?-std=.*|-ansi") && language.takesFlag(it))) {
      facts.get().standardFlag().ifPresent(implied::add);
    }
    if (!facts.equals(
        InstalledCompilers.usual(language, flags).flatMap(each -> facts(each, language, flags)))) {
      String name = String.valueOf(compiler.getFileName());
      implied.add(
          MARK
              + (InstalledCompilers.find(name).filter(compiler::equals).isPresent()
                  ? name
                  : compiler));
    }
    return implied;
  }

  private static Optional<CompilerFacts> facts(
      Path compiler, Language language, List<String> flags) {
    return new CompilerQuery(compiler, Path.of(""))
        .facts(language, flags.stream().filter(OF_HEADERS.asMatchPredicate()).toList());
  }

  /** Replaces clang's folders of system headers by the compiler's, if they differ. */
  private static List<String> headerFlags(
      CompilerFacts facts, Language language, List<String> flags) {
    List<Path> wanted = facts.libraryFolders();
    boolean ofSystem =
        language == Language.C
            && wanted.stream().allMatch(each -> each.toString().matches("/usr(/local)?/include.*"));
    // These flags choose clang's headers, and the user's choice stands.
    boolean chosen =
        flags.stream().anyMatch(it -> it.matches("-stdlib=.*|--gcc-.*|--sysroot|-isysroot.*"));
    if (ofSystem
        || chosen
        || facts(ClangTools.unpacked().clang(), language, flags)
            .filter(own -> !Set.copyOf(own.libraryFolders()).equals(Set.copyOf(wanted)))
            .isEmpty()) {
      return List.of();
    }
    List<String> result = new ArrayList<>(List.of("-nostdlibinc"));
    String flag = language == Language.C ? "-isystem" : "-cxx-isystem";
    for (Path folder : facts.headerFolders()) {
      if (CompilerFacts.isInternal(folder)) {
        flag = "-idirafter"; // clang's own headers take this place
      } else {
        result.add(flag + folder);
      }
    }
    return result;
  }

  /** The same with more flags for Farkas's clang. */
  public BuildToolchain with(List<String> more) {
    List<String> all = Stream.concat(clangFlags.stream(), more.stream()).toList();
    return new BuildToolchain(language, clang, compiler, cross, standIn, named, macros, all);
  }

  public boolean isGcc() {
    return new CompilerFacts(macros, List.of()).isGcc();
  }

  /** Changes if another compiler, or another version, builds the file. */
  public String identity() {
    return macros.getOrDefault("__VERSION__", "") + clangFlags;
  }

  /** The gcc with which suites are tried: that of the build, or else the machine's. */
  public Optional<Path> gcc() {
    return compiler
        .filter(_ -> !cross && isGcc())
        .or(() -> Executables.find(language.gnuCompiler()));
  }

  /** The start of a command for one of the compilers with which suites are tried. */
  public List<String> command(String program, List<String> flags) {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(flags);
    if (program.equals(clang().toString())) {
      command.addAll(clangFlags);
    }
    return command;
  }

  /** The compiler that links programs, because it knows where its libraries are. */
  public Optional<Path> linker() {
    return cross || clangFlags.isEmpty() ? gcc() : compiler;
  }
}
