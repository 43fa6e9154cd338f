package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.scope.ProjectUsage;
import org.farkas.app.project.sources.BuildTarget;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.frontend.clang.api.Exposure;
import org.farkas.frontend.clang.api.ParsedHeaders;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.text.CppSupport;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The public headers of a C++ library, also those that none of its sources includes.
 *
 * @param headers with absolute paths
 * @param included the project's headers that its sources include
 * @param sources those whose internal code is called too, with absolute paths; most often none
 */
@NullMarked
record CppHeaders(List<Path> headers, List<Path> included, List<Path> sources) {
  static final CppHeaders NONE = new CppHeaders(List.of(), List.of(), List.of());

  /** So many headers that do not compile are named without {@code --verbose}. */
  private static final int MAX_NAMED = 10;

  /**
   * Chooses the headers, which may not compile. A project of one file without headers is its own
   * header, and so are the files of fixtures.
   *
   * @param late the batches that are not compiled yet
   */
  static CppHeaders of(
      List<LibraryFile> files,
      List<LateBatch> late,
      List<Path> ofFixtures,
      List<String> flags,
      ProjectTexts texts,
      LibraryContext context)
      throws IOException {
    Set<Path> all = new LinkedHashSet<>();
    files.forEach(it -> all.addAll(it.headers()));
    late.forEach(it -> all.addAll(it.headers()));
    List<Path> included =
        all.stream()
            .filter(it -> it.startsWith(context.root()) && context.sources().measured().test(it))
            .toList();
    List<Path> headers = new ArrayList<>(choose(included, flags, texts, context));
    List<Path> ofC = ofCLibraries(headers, files, context);
    if (ofC.size() < headers.size()) {
      headers.removeAll(ofC);
    }
    headers.addAll(generated(all, texts, context));
    if (headers.isEmpty()
        && late.isEmpty()
        && files.size() == 1
        && files.getFirst().sources().size() == 1
        && !files.getFirst().hasMain()
        && context.sources().isTree()) {
      headers.add(context.root().resolve(files.getFirst().source().file()));
    }
    ofFixtures.stream()
        .filter(
            it ->
                files.stream()
                    .flatMap(file -> file.sources().stream())
                    .noneMatch(source -> source.file().equals(it)))
        .map(context.root()::resolve)
        .filter(it -> !headers.contains(it))
        .forEach(headers::add);
    return new CppHeaders(headers, included, List.of());
  }

  /** Those that belong to another library of the project, which is in C and has its own suite. */
  private static List<Path> ofCLibraries(
      List<Path> headers, List<LibraryFile> files, LibraryContext context) {
    BuildTarget own = context.sources().targets().apply(files.getFirst().source());
    return files.stream()
        .filter(it -> it.language() == Language.C)
        .filter(it -> !context.sources().targets().apply(it.source()).equals(own))
        .flatMap(it -> it.headers().stream())
        .distinct()
        .filter(headers::contains)
        .toList();
  }

  /** The same after some sources. */
  CppHeaders after(List<Path> files) {
    return new CppHeaders(
        headers.stream().filter(it -> !files.contains(it)).toList(), included, files);
  }

  /** The headers that compile, with their calls. */
  record Read(CppHeaders exposed, CppInterface declared) {}

  /** Leaves out the headers that do not compile after the others. A program needs none. */
  Read read(
      List<String> flags, ParsedHeaders.Callers callers, boolean isProgram, LibraryContext context)
      throws IOException {
    List<Path> left = new ArrayList<>(headers);
    Map<Path, String> faulty = new TreeMap<>();
    while (!left.isEmpty() || !sources.isEmpty()) {
      CppHeaders tried = new CppHeaders(List.copyOf(left), included, sources);
      ParsedHeaders parsed =
          new ParsedHeaders(
              tried.preamble(it -> it),
              flags,
              new Exposure(
                  Set.copyOf(left)::contains, context.sources().measured(), !sources.isEmpty()),
              callers,
              context.newFolder());
      ParsedHeaders.FirstReading read = parsed.first();
      if (read.error().isEmpty()) {
        if (left.removeIf(it -> included.contains(it) && read.definers().contains(it))) {
          continue; // the suite would define its functions again
        }
        name(faulty, context);
        return new Read(tried, parsed.declared());
      }
      String error = read.error().get();
      DebugLog.log("the public headers do not compile together: %s", error);
      faulty.putAll(read.faulty());
      if (!left.removeAll(read.faulty().keySet()) && !left.removeIf(it -> !included.contains(it))) {
        throw LibraryProgram.failure("its public headers do not compile together: " + error);
      }
    }
    name(faulty, context);
    if (isProgram) {
      return new Read(NONE, CppInterface.EMPTY);
    }
    throw LibraryProgram.failure("it has no public header that compiles");
  }

  /** A header that only fails after some sources has its tests in the public suite. */
  private void name(Map<Path, String> faulty, LibraryContext context) {
    if (!sources.isEmpty()) {
      return;
    }
    List<String> lines =
        faulty.entrySet().stream()
            .map(
                it ->
                    "%s is not tested through its public calls, because it does not compile: %s"
                        .formatted(context.root().relativize(it.getKey()), it.getValue()))
            .toList();
    lines.stream().limit(MAX_NAMED).forEach(it -> context.user().note("warning: " + it));
    if (lines.size() > MAX_NAMED) {
      context
          .user()
          .note(
              "warning: %d more headers do not compile; --verbose names them"
                  .formatted(lines.size() - MAX_NAMED));
      lines.stream().skip(MAX_NAMED).forEach(it -> DebugLog.log("%s", it));
    }
  }

  /** Those in an include folder; else those that the build installs; else all that look public. */
  private static List<Path> choose(
      List<Path> included, List<String> flags, ProjectTexts texts, LibraryContext context) {
    List<Path> folders =
        flags.stream()
            .filter(it -> it.startsWith("-I"))
            .map(it -> ProjectFiles.real(Path.of(it.substring(2))))
            .filter(it -> it.startsWith(context.root()))
            .filter(it -> context.root().relativize(it).toString().matches("(.*/)?include(/.*)?"))
            .toList();
    Stream<Path> others =
        texts.headers().stream()
            .map(context.root()::resolve)
            .filter(it -> folders.stream().anyMatch(it::startsWith))
            .filter(context.sources().measured());
    List<Path> open =
        ProjectUsage.publicHeaders(
            Stream.concat(included.stream(), others)
                .distinct()
                .map(context.root()::relativize)
                .toList());
    Set<String> installed = texts.installedHeaders();
    List<Path> named =
        open.stream().filter(it -> installed.contains(String.valueOf(it.getFileName()))).toList();
    return (named.isEmpty() || !folders.isEmpty() ? open : named)
        .stream().map(context.root()::resolve).toList();
  }

  /** Those that the build writes, as from {@code name.h.in}, and installs. */
  private static List<Path> generated(
      Set<Path> included, ProjectTexts texts, LibraryContext context) {
    Path folder = ProjectFiles.real(context.layout().resolve("generated"));
    Set<String> installed = texts.installedHeaders();
    return included.stream()
        .filter(it -> it.startsWith(folder) && !context.sources().measured().test(it))
        .filter(it -> installed.contains(String.valueOf(it.getFileName())))
        .toList();
  }

  /** The start of a file that calls the library. */
  String preamble(UnaryOperator<Path> spelling) {
    return CppSupport.STANDARD_HEADERS
        + "\n"
        + FileBatches.includes(sources, spelling)
        + headers.stream()
            .map(spelling)
            .map("#include \"%s\"\n"::formatted)
            .collect(Collectors.joining());
  }

  /** Whether the preamble includes a file with an absolute path. */
  boolean has(Path file) {
    return headers.contains(file) || sources.contains(file);
  }
}
