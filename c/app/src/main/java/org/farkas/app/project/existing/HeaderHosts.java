package org.farkas.app.project.existing;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.scope.HeaderText;
import org.farkas.app.project.scope.IncludeGraph;
import org.farkas.app.project.scope.TestFiles;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.source.FileKind;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a module to the headers that no chosen source includes, such as those of a header-only
 * library. A host is a generated source file. It has the preprocessor directives of a file that
 * includes the header, usually a test, or else includes the header itself.
 */
@NullMarked
public final class HeaderHosts {
  public static final String FOLDER = "generated/headers/";

  /** Comments and literals, which may hold a # at the start of a line, and then a directive. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "//[^\\n]*+|/\\*(?s:.*?)\\*/|R\"(\\w*)\\((?s:.*?)\\)\\1\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\""
              + "|(?m:^)[ \\t]*+(#(?:[^\\n\\\\/]++|\\\\(?s:\\r?.)|/\\*(?s:.*?)\\*/|/)*+)");

  private static final Pattern INCLUDE = Pattern.compile("#\\s*include\\s*[<\"]([\\w./+-]+)[>\"]");

  private final Path home;
  private final Predicate<Path> wanted;

  /** By source file or header, the files with its functions; all are named from the root. */
  private final Map<Path, Set<Path>> includers = new TreeMap<>();

  /** Only the headers that {@code wanted} accepts, by their paths from the root, get a host. */
  public HeaderHosts(Path home, Predicate<Path> wanted) {
    this.wanted = wanted.and(FileKind.HEADER::has);
    this.home = home;
  }

  public void add(Map<Path, Set<Path>> files) {
    files.forEach(includers::putIfAbsent);
  }

  /**
   * Writes hosts for the added headers that none of the chosen sources includes.
   *
   * @param flags those of an includer; all paths are absolute
   * @param language that of an includer
   */
  public List<ModuleSource> write(
      ProjectSources sources,
      List<ModuleSource> chosen,
      IncludeGraph graph,
      Function<Path, List<String>> flags,
      Function<Path, Language> language,
      OutputFolder out) {
    Set<Path> left = new TreeSet<>();
    includers.values().forEach(each -> each.stream().filter(wanted).forEach(left::add));
    UnaryOperator<Path> fromHome = file -> home.relativize(sources.root().resolve(file));
    List<Path> uncompiled = new ArrayList<>();
    for (ModuleSource each : chosen) {
      Optional.ofNullable(includers.get(fromHome.apply(each.file())))
          .ifPresentOrElse(left::removeAll, () -> uncompiled.add(each.file()));
    }
    graph.includedBy(uncompiled).stream().map(fromHome).forEach(left::remove);
    Set<String> names = new HashSet<>();
    sources.files().forEach(each -> names.add(each.name()));
    List<ModuleSource> hosts = new ArrayList<>();
    while (!left.isEmpty()) {
      Map.Entry<Path, Set<Path>> best =
          Collections.max(
              includers.entrySet(),
              Comparator.comparingLong(
                  each -> each.getValue().stream().filter(left::contains).count()));
      Path test = best.getKey();
      Path header =
          left.contains(test)
              ? test
              : left.stream().filter(best.getValue()::contains).findFirst().orElseThrow();
      left.removeAll(best.getValue());
      String name = ProjectSources.identifier(header.getFileName());
      while (!names.add(name)) {
        name += "_h";
      }
      String path = FOLDER + name + (language.apply(test) == Language.C ? ".c" : ".cpp");
      byte[] text = directives(home.resolve(test)).getBytes(StandardCharsets.ISO_8859_1);
      out.store(new OutputFile(path, text, false));
      List<String> own = new ArrayList<>(flags.apply(home.resolve(test)));
      own.add("-iquote" + home.resolve(test).getParent());
      hosts.add(
          new ModuleSource(
              name,
              sources.root().relativize(ProjectFiles.real(out.path()).resolve(path)),
              ProjectSources.portable(own, sources.root(), sources.root())));
    }
    return hosts;
  }

  /** The directives of a file, without those that include a test framework or a source file. */
  private static String directives(Path file) {
    if (FileKind.HEADER.has(file)) {
      return "/* Generated by Farkas. */\n#include \"%s\"\n".formatted(file.getFileName());
    }
    return TOKEN
        .matcher(HeaderText.of(file).text().replaceFirst("^\u00ef\u00bb\u00bf", ""))
        .results()
        .flatMap(each -> Stream.ofNullable(each.group(2)))
        .filter(
            line ->
                INCLUDE
                    .matcher(line)
                    .results()
                    .map(each -> Path.of(each.group(1)))
                    .noneMatch(name -> TestFiles.isTest(name) || FileKind.SOURCE.has(name)))
        .collect(
            Collectors.joining(
                "\n", "/* Generated by Farkas: the includes of one of the tests. */\n", "\n"));
  }
}
