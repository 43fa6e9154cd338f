package org.farkas.app.project.library;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.library.text.InstalledText;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Where the installed file of a library lies.
 *
 * @param stem the name of the library
 * @param file from the project's root
 * @param includeFolders those of the library's build, with absolute paths
 */
@NullMarked
record InstallPlace(
    Path root, String stem, Path file, Language language, List<Path> includeFolders) {
  private static final Pattern NAME =
      Pattern.compile("test_\\w+_rows\\.c(pp)?|farkas_rows\\.h(pp)?");
  private static final Pattern TESTS = Pattern.compile("(?i)(unit[-_]?)?tests?");

  private static final Pattern WILDCARD =
      Pattern.compile("(\\(\\s*glob|\\(wildcard)[^\\n]*\\*\\.c[^\\n]*|aux_source_directory[^\\n]*");

  /** Whether Farkas may have installed a file. */
  static boolean isInstalled(Path file) {
    return NAME.matcher(String.valueOf(file.getFileName())).matches();
  }

  /** The user may have moved the file. A new one goes to the test folder with the most code. */
  static InstallPlace of(OpenLibrary library, ProjectTexts texts) {
    String stem = library.unit.replaceFirst("_library(\\d*)$", "$1");
    String name = InstalledText.fileName(stem, library.language);
    Path root = library.context.root();
    Path folder =
        ProjectFiles.subfolders(root).stream()
            .filter(
                it ->
                    TESTS.matcher(String.valueOf(it.getFileName())).matches()
                        && !Files.isSymbolicLink(it))
            .map(root::relativize)
            .sorted()
            .max(
                Comparator.comparingLong(
                    it ->
                        texts
                            .files()
                            .filter(file -> file.startsWith(it) && FileKind.SOURCE.has(file))
                            .count()))
            .orElse(Path.of("tests"));
    return new InstallPlace(
        root,
        stem,
        texts
            .files()
            .filter(it -> it.endsWith(name))
            .findFirst()
            .orElseGet(() -> beyondWildcards(root, folder).resolve(name)),
        library.language,
        library.own.getFirst().flags().original().stream()
            .filter(it -> it.startsWith("-I"))
            .map(it -> ProjectFiles.real(Path.of(it.substring(2))))
            .distinct()
            .toList());
  }

  /** A build that collects its tests by a wildcard would link the new file into one of them. */
  private static Path beyondWildcards(Path root, Path folder) {
    List<String> wildcards =
        Stream.of("CMakeLists.txt", "Makefile")
            .flatMap(
                name ->
                    Stream.concat(
                        wildcardsIn(root.resolve(folder).resolve(name)),
                        wildcardsIn(root.resolve(name)).filter(it -> it.contains("test"))))
            .toList();
    if (wildcards.isEmpty()) {
      return folder;
    }
    return wildcards.stream().anyMatch(it -> it.contains("glob_recurse"))
        ? Path.of(folder + "_rows")
        : folder.resolve("rows");
  }

  private static Stream<String> wildcardsIn(Path buildFile) {
    String text = ProjectFiles.text(buildFile, StandardCharsets.ISO_8859_1);
    return WILDCARD.matcher(text.toLowerCase(Locale.ROOT)).results().map(MatchResult::group);
  }

  String name() {
    return String.valueOf(file.getFileName());
  }

  /** The name of its program. */
  String program() {
    return "test_%s_rows".formatted(stem);
  }

  Path header() {
    return file.resolveSibling(InstalledText.headerName(language));
  }

  /** The absolute path of its folder. */
  Path folder() {
    return root.resolve(file).resolveSibling("");
  }

  /** A header as the library's users name it, or else by its path from the test folder. */
  Path spelling(Path header) {
    return includeFolders.stream()
        .filter(header::startsWith)
        .max(
            Comparator.<Path, Boolean>comparing(it -> it.endsWith("include"))
                .thenComparingInt(Path::getNameCount))
        .orElse(folder())
        .relativize(header);
  }
}
