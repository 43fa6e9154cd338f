package org.farkas.app.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.existing.HeaderHosts;
import org.farkas.app.project.scope.FileRoles;
import org.farkas.app.project.scope.TestFiles;
import org.farkas.app.project.scope.UnreachedHeaders;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.FileFilter;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The modules of a library that has only headers, when the project's own tests are not measured.
 */
@NullMarked
final class HeaderLibrary {
  /** The includers of a single header are searched among so many files around it. */
  private static final int MOST_NEIGHBOURS = 5_000;

  private static final int NEIGHBOUR_DEPTH = 4;

  private HeaderLibrary() {}

  /** Whether the user names a header of C++ whose name says C. It then needs a host. */
  static boolean isCppHeader(Path given) {
    if (!FileKind.HEADER.has(given)
        || Language.of(given) != Language.C
        || !Files.isRegularFile(given)) {
      return false;
    }
    Path home = ProjectSources.home(given);
    Path header = home.relativize(ProjectFiles.real(given));
    List<Path> files =
        Stream.concat(neighbours(home).stream(), Stream.of(header)).distinct().toList();
    return language(header, home, files, new IncludeGraph(home, files)) == Language.CPP;
  }

  private static List<Path> neighbours(Path folder) {
    try (Stream<Path> all = Files.walk(folder, NEIGHBOUR_DEPTH)) {
      return all.limit(MOST_NEIGHBOURS)
          .map(folder::relativize)
          .filter(each -> !HeaderHosts.isHost(each))
          .toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of();
    }
  }

  /** A {@code .h} file is C++ if its includers are; without includers, its text decides. */
  private static Language language(Path file, Path root, List<Path> files, IncludeGraph graph) {
    if (Language.of(file) == Language.CPP || FileKind.SOURCE.has(file)) {
      return Language.of(file);
    }
    Set<Language> includers =
        files.stream()
            .filter(each -> FileKind.SOURCE.has(each) || Language.of(each) == Language.CPP)
            .filter(each -> graph.includedBy(List.of(each)).contains(file))
            .map(Language::of)
            .collect(Collectors.toSet());
    boolean cpp =
        includers.isEmpty()
            ? Stream.concat(Stream.of(file), graph.includedBy(List.of(file)).stream())
                .anyMatch(each -> HeaderText.of(root.resolve(each)).needsCpp())
            : !includers.contains(Language.C);
    return cpp ? Language.CPP : Language.C;
  }

  /** The chosen headers with function bodies that none of the chosen sources includes. */
  static List<Path> headers(
      ProjectSources sources, List<Path> chosen, FileFilter filter, OutputFolder out) {
    Path root = sources.root();
    Set<Path> built = sources.files().stream().map(ModuleSource::file).collect(Collectors.toSet());
    Set<Path> read =
        new IncludeGraph(root, chosen.isEmpty() ? List.of() : IncludeGraph.files(root))
            .includedBy(chosen);
    return new UnreachedHeaders(root, ProjectFiles.real(out.path()), root, built, filter::takes)
        .besides(read);
  }

  /**
   * The sources of a project without a build that only use its library of C++ headers. Each is a
   * program in a folder of its own. All paths are absolute.
   */
  static List<Path> programsBeside(Path home, List<Path> sources, List<Path> headers) {
    Predicate<Path> isApart =
        source -> {
          Path folder = home.resolve(home.relativize(source).getName(0));
          List<Path> others = headers.stream().filter(it -> !it.startsWith(folder)).toList();
          return !folder.equals(source)
              && !folder.endsWith("src")
              && bytes(others) > bytes(sources)
              && FileRoles.isEntry(source)
              && others.stream().anyMatch(it -> HeaderText.of(it).needsCpp());
        };
    return sources.stream().filter(isApart).toList();
  }

  /** A file without code may only instantiate templates, in builds that ask for that. */
  static boolean hasCode(Path root, ModuleSource source) {
    return HeaderText.of(root.resolve(source.file())).hasFunctionBody();
  }

  static long bytes(List<Path> files) {
    return files.stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /** Writes the host of a header for which {@link #isCppHeader} holds. */
  static List<ModuleSource> host(ProjectSources sources, Path header, OutputFolder out) {
    HeaderHosts hosts = new HeaderHosts(sources.root(), header::equals);
    hosts.add(Map.of(header, Set.of(header)));
    IncludeGraph none = new IncludeGraph(sources.root(), List.of());
    return hosts.write(sources, List.of(), none, _ -> List.of(), _ -> Language.CPP, out);
  }

  /** Writes hosts for some headers. A source that the run leaves out gives them its flags. */
  static List<ModuleSource> hosts(ProjectSources sources, List<Path> headers, OutputFolder out) {
    Path root = sources.root();
    List<Path> files =
        IncludeGraph.files(root).stream().filter(each -> !HeaderHosts.isHost(each)).toList();
    IncludeGraph graph = new IncludeGraph(root, files);
    HeaderHosts hosts = new HeaderHosts(root, Set.copyOf(headers)::contains);
    Map<Path, ModuleSource> built = new HashMap<>();
    Set<Path> included = new HashSet<>();
    for (ModuleSource each : sources.files().stream().filter(it -> hasCode(root, it)).toList()) {
      Set<Path> own = graph.includedBy(List.of(each.file()));
      built.put(root.resolve(each.file()), each);
      hosts.add(Map.of(each.file(), own));
      included.addAll(own);
    }
    // The header that includes most others is hosted first, because these may need it to compile.
    List<Path> tops =
        files.stream()
            .filter(each -> FileKind.HEADER.has(each) && !included.contains(each))
            .filter(each -> headers.contains(each) || !TestFiles.isTest(each))
            .toList();
    for (Path each : tops) {
      Set<Path> own = graph.includedBy(List.of(each));
      own.add(each);
      own.removeAll(included);
      hosts.add(Map.of(each, own));
    }
    Function<Path, List<String>> guessed = sources.guessedFlags(ProjectFiles.real(out.path()));
    return hosts.write(
        sources,
        List.of(),
        graph,
        file ->
            Optional.ofNullable(built.get(file))
                .map(ModuleSource::validFlags)
                .orElseGet(
                    () ->
                        Stream.concat(
                                BuildToolchain.impliedFlags(
                                    language(root.relativize(file), root, files, graph), List.of())
                                    .stream(),
                                guessed.apply(file).stream())
                            .toList()),
        file -> language(file, root, files, graph),
        out);
  }
}
