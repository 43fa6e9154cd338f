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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.scope.HeaderText;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.sources.RecordedFlags;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a module to the headers that only tests include, such as those of a header-only library. A
 * host is a generated source file with the preprocessor directives of one such test.
 */
@NullMarked
public final class HeaderHosts {
  private static final String FOLDER = "generated/headers/";

  /** Comments and literals, which may hold a # at the start of a line, and then a directive. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "//[^\\n]*+|/\\*(?s:.*?)\\*/|R\"(\\w*)\\((?s:.*?)\\)\\1\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\""
              + "|(?m:^)[ \\t]*+(#(?:[^\\n\\\\/]++|\\\\(?s:\\r?.)|/\\*(?s:.*?)\\*/|/)*+)");

  private static final Pattern INCLUDE = Pattern.compile("#\\s*include\\s*[<\"]([\\w./+-]+)[>\"]");

  private final Path home;
  private final Predicate<Path> wanted;

  /** By compiled file, the files of its measured functions; all are named from the root. */
  private final Map<Path, Set<Path>> measured = new TreeMap<>();

  /** Only the headers that {@code wanted} accepts, by their paths from the root, get a host. */
  public HeaderHosts(Path home, Predicate<Path> wanted) {
    this.wanted = wanted.and(HeaderHosts::isHeader);
    this.home = home;
  }

  public static boolean isHeader(Path file) {
    return file.toString().matches("(?s).*\\.(h|hh|hpp|hxx)");
  }

  void add(Map<Path, Set<Path>> files) {
    files.forEach(measured::putIfAbsent);
  }

  /**
   * Writes hosts for the measured headers that none of the chosen sources includes.
   *
   * @param files all files of the project, from the root of the sources
   */
  public List<ModuleSource> write(
      ProjectSources sources,
      List<ModuleSource> chosen,
      List<Path> files,
      RecordedFlags flags,
      OutputFolder out) {
    Set<Path> left = new TreeSet<>();
    measured.values().forEach(each -> each.stream().filter(wanted).forEach(left::add));
    UnaryOperator<Path> fromHome = file -> home.relativize(sources.root().resolve(file));
    List<Path> uncompiled = new ArrayList<>();
    for (ModuleSource each : chosen) {
      Optional.ofNullable(measured.get(fromHome.apply(each.file())))
          .ifPresentOrElse(left::removeAll, () -> uncompiled.add(each.file()));
    }
    HeaderText.includedBy(uncompiled, files, sources.root()).stream()
        .map(fromHome)
        .forEach(left::remove);
    Set<String> names = new HashSet<>();
    sources.files().forEach(each -> names.add(each.name()));
    List<ModuleSource> hosts = new ArrayList<>();
    while (!left.isEmpty()) {
      Map.Entry<Path, Set<Path>> best =
          Collections.max(
              measured.entrySet(),
              Comparator.comparingLong(
                  each -> each.getValue().stream().filter(left::contains).count()));
      Path test = best.getKey();
      Path header = left.stream().filter(best.getValue()::contains).findFirst().orElseThrow();
      left.removeAll(best.getValue());
      String name = ProjectSources.identifier(header.getFileName());
      while (!names.add(name)) {
        name += "_h";
      }
      String path = FOLDER + name + (Language.of(test) == Language.C ? ".c" : ".cpp");
      byte[] text = directives(home.resolve(test)).getBytes(StandardCharsets.ISO_8859_1);
      out.store(new OutputFile(path, text, false));
      List<String> own = new ArrayList<>(flags.of(home.resolve(test)));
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
                    .noneMatch(name -> TestFiles.isTest(name) || ProjectSources.isSource(name)))
        .collect(
            Collectors.joining(
                "\n", "/* Generated by Farkas: the includes of one of the tests. */\n", "\n"));
  }
}
