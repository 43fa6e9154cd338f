package org.farkas.app.project.library;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.scope.TestFiles;
import org.farkas.app.project.sources.PlainFolder;
import org.farkas.base.GitIgnore;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.Include;
import org.farkas.job.existing.ExistingOptions;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The build files, tests, examples and sample inputs of a project, as text with one byte in each
 * char.
 */
@NullMarked
final class ProjectTexts {
  private static final int MAX_FILES = 20_000;
  private static final int MAX_FILE_BYTES = 400_000;
  private static final int MAX_BYTES = 4_000_000;
  private static final int MAX_PARSED_BYTES = 100_000;

  /** A test holds at most so many bytes in one literal. It reads a longer sample from its file. */
  private static final int MAX_SAMPLE_BYTES = 1200;

  private static final int MAX_SAMPLE_FILE_BYTES = 1 << 20;
  private static final int MAX_SAMPLE_FILES = 400;
  private static final int MAX_BYTES_OF_SAMPLE_FILES = 6 << 20;

  private static final Pattern OF_USERS =
      Pattern.compile("(?i)(.*/)?(\\w*(example|sample|demo|fuzz|corpus|data)\\w*/.*|readme[^/]*)");

  /** So many files with one ending in a folder are a collection of inputs, whatever its name is. */
  private static final int LEAST_COLLECTED = 12;

  private static final Pattern NO_DATA =
      Pattern.compile(
          "(?i)[^/]*|(.*/)?[^./]*|(.*/)?(docs?|man|build\\w*)/.*|.*\\.(md|rst|txt|m4|[1-8]|[ad]|s|asm|in[cl]|[it]pp|js|java|cs|go|rs|log|crt|env|conf|cfg)");

  private static final Pattern CODE =
      Pattern.compile("(?i).*(\\.([ch](c|h|pp|xx)?|toml)|readme[^/]*)");
  private static final Pattern BUILD =
      Pattern.compile("(.*/)?(CMakeLists\\.txt|meson\\.build|(GNUm|M|m)akefile(\\.am)?)");
  private static final Pattern INSTALLS =
      Pattern.compile(
          "(?i)(?:install\\s*\\(\\s*FILES|PUBLIC_HEADERS?+(?!})|install_headers)[^)]*+|(?:include_HEADERS|\\$\\(INSTALL).*+");
  private static final Pattern VARIABLE = Pattern.compile("\\$[({](\\w++)");
  private static final String ASSIGNMENT =
      "(?m)\\b(?i:set\\s*\\(|list\\s*\\(\\s*APPEND)\\s*NAME\\s[^)]*+|^\\h*NAME\\h*[:+?]?=.*+";
  private static final Pattern HEADER = Pattern.compile("[\\w-]++\\.h(h|pp|xx)?\\b");

  private final Path root;
  private final boolean usesTests;
  private final List<Path> files = new ArrayList<>();

  /** Only the data of these files may appear in a suite. */
  private final List<Path> unignored = new ArrayList<>();

  ProjectTexts(LibraryContext context) {
    this.root = context.root();
    this.usesTests = context.options().existing().map(ExistingOptions::recordsCalls).orElse(true);
    Path out = context.layout().resolve("");
    if (!context.sources().isTree()) {
      return;
    }
    ProjectFiles.walk(
        root,
        it ->
            it.equals(root)
                || (files.size() < MAX_FILES
                    && !String.valueOf(it.getFileName()).startsWith(".")
                    && !it.equals(out)
                    && !PlainFolder.isOutput(it)),
        it -> files.add(root.relativize(it)));
    files.sort(Comparator.naturalOrder());
    Map<String, Long> alike =
        files.stream().collect(Collectors.groupingBy(ProjectTexts::kindOf, Collectors.counting()));
    Predicate<Path> isCollected =
        it ->
            alike.getOrDefault(kindOf(it), 0L) >= LEAST_COLLECTED
                && !TestFiles.isTest(it)
                && isSample(it.toString())
                && !NO_DATA.matcher(it.toString()).matches();
    unignored.addAll(
        GitIgnore.unignored(
            root, files.stream().filter(isCollected.or(it -> isOfUsers(it.toString()))).toList()));
  }

  /** The folder and the ending of a file. */
  private static String kindOf(Path file) {
    return file.toString().replaceFirst("[^/]*?(\\.[^./]*)?$", "*$1");
  }

  private List<String> read(List<Path> candidates, Predicate<String> wanted) {
    List<String> texts = new ArrayList<>();
    long left = MAX_BYTES;
    for (Path file :
        candidates.stream().filter(it -> wanted.test(it.toString())).map(root::resolve).toList()) {
      long bytes = file.toFile().length();
      if (bytes > 0
          && bytes <= Math.min(left, MAX_FILE_BYTES)
          && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
        left -= bytes;
        texts.add(ProjectFiles.text(file, StandardCharsets.ISO_8859_1));
      }
    }
    return texts;
  }

  /** The results in installed rows are no samples. */
  private boolean isOfUsers(String file) {
    if (InstallPlace.isInstalled(Path.of(file))) {
      return false;
    }
    return TestFiles.isTest(Path.of(file)) ? usesTests : OF_USERS.matcher(file).matches();
  }

  /** The names of the headers that the build installs. */
  Set<String> installedHeaders() {
    Set<String> names = new HashSet<>();
    for (String file : read(files, BUILD.asMatchPredicate())) {
      String text = file.replaceAll("\\\\\\R", " ");
      INSTALLS
          .matcher(text)
          .results()
          .map(MatchResult::group)
          .flatMap(it -> Stream.concat(Stream.of(it), valuesOfVariables(it, text)))
          .flatMap(it -> HEADER.matcher(it).results())
          .forEach(it -> names.add(it.group()));
    }
    return names;
  }

  /** What a file of CMake or Make assigns to the variables that one of its commands uses. */
  private static Stream<String> valuesOfVariables(String command, String file) {
    return VARIABLE
        .matcher(command)
        .results()
        .map(it -> it.group(1))
        .distinct()
        .flatMap(it -> Pattern.compile(ASSIGNMENT.replace("NAME", it)).matcher(file).results())
        .map(MatchResult::group);
  }

  /** All files, named from the root. */
  Stream<Path> files() {
    return files.stream();
  }

  /** The code of the project's own tests. */
  List<String> tests() {
    return read(unignored, it -> TestFiles.isTest(Path.of(it)) && FileKind.SOURCE.has(Path.of(it)));
  }

  /** Named from the root. */
  List<Path> headers() {
    return files.stream()
        .filter(it -> HEADER.matcher(String.valueOf(it.getFileName())).matches())
        .toList();
  }

  List<String> callers() {
    return read(unignored, CODE.asMatchPredicate());
  }

  /**
   * Some C++ files of tests and examples, with real paths. Parsing takes time, so if there are
   * many, the shortest count. Those that include none of some headers come last, because they may
   * belong to a test framework.
   */
  List<Path> cppCallers(List<Path> headers) {
    Set<String> names =
        headers.stream().map(it -> String.valueOf(it.getFileName())).collect(Collectors.toSet());
    Map<Path, Boolean> areUnrelated = new HashMap<>();
    Function<Path, Boolean> isUnrelated =
        file ->
            Include.in(ProjectFiles.text(file, StandardCharsets.ISO_8859_1)).stream()
                .noneMatch(it -> names.contains(it.name().replaceFirst(".*/", "")));
    List<Path> chosen = new ArrayList<>();
    long left = MAX_PARSED_BYTES;
    for (Path file :
        unignored.stream()
            .filter(it -> FileKind.SOURCE.has(it) && Language.of(it) == Language.CPP)
            .map(it -> ProjectFiles.real(root.resolve(it)))
            .filter(
                it -> it.toFile().length() <= MAX_FILE_BYTES && it.toString().matches("[^\"\\n]*"))
            .sorted(
                Comparator.comparing((Path it) -> areUnrelated.computeIfAbsent(it, isUnrelated))
                    .thenComparingLong(it -> it.toFile().length()))
            .toList()) {
      if (left > 0) {
        chosen.add(file);
        left -= file.toFile().length();
      }
    }
    return chosen;
  }

  /** Some projects keep the code of their tests in TOML files, and others parse such files. */
  private static boolean isSample(String file) {
    return (!CODE.matcher(file).matches() || file.endsWith(".toml"))
        && !BUILD.matcher(file).matches()
        && !file.matches(".*(\\.(py|sh|cmake|in|o|pem|key)|/\\.[^/]*)");
  }

  /** The samples that are too long for a literal. If there are too many, the shortest count. */
  List<LibrarySearch.Sample> sampleFiles() {
    List<LibrarySearch.Sample> samples = new ArrayList<>();
    long left = MAX_BYTES_OF_SAMPLE_FILES;
    for (Path file :
        unignored.stream()
            .filter(it -> isSample(it.toString()))
            .sorted(Comparator.comparingLong(it -> root.resolve(it).toFile().length()))
            .toList()) {
      long bytes = root.resolve(file).toFile().length();
      if (bytes > MAX_SAMPLE_BYTES
          && bytes <= Math.min(left, MAX_SAMPLE_FILE_BYTES)
          && samples.size() < MAX_SAMPLE_FILES
          && Files.isRegularFile(root.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
        left -= bytes;
        samples.add(
            new LibrarySearch.Sample(
                file.toString(),
                ProjectFiles.text(root.resolve(file), StandardCharsets.ISO_8859_1)));
      }
    }
    return samples;
  }

  /** A long file gives its start and its paragraphs. */
  Stream<String> samples() {
    return read(unignored, ProjectTexts::isSample).stream()
        .flatMap(
            it ->
                it.length() <= MAX_SAMPLE_BYTES
                    ? Stream.of(it)
                    : Stream.concat(
                        Stream.of(it),
                        Stream.of(it.split(it.contains("\n```") ? "\n```.*\n" : "\n\n", -1))))
        .map(it -> it.substring(0, Math.min(it.length(), MAX_SAMPLE_BYTES)));
  }
}
