package org.farkas.job.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.base.text.Include;
import org.farkas.report.ModuleReport;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/** The source files of a run: their justifications, and the code that a justification is about. */
@NullMarked
final class JustifiedCode {
  private static final int HASH_DIGITS = 8;
  private static final Pattern MENTION = Pattern.compile("(?i)farkas");

  private final Path root;

  /** By file, the names of the functions that the run knows of. */
  private final SortedMap<String, Set<String>> names = new TreeMap<>();

  private final Map<String, Text> texts = new HashMap<>();

  private record Text(SourceTokens file, List<FunctionText> functions) {
    Optional<FunctionText> at(int line) {
      return functions.stream().filter(each -> each.lines(file).contains(line)).findFirst();
    }

    /** The function at some lines, or else the lines themselves. */
    List<String> around(Justification.Lines lines) {
      return at(lines.first()).map(each -> each.tokens(file)).orElseGet(() -> file.on(lines));
    }
  }

  JustifiedCode(Path root, List<ModuleReport> modules, List<Untested> untested) {
    this.root = root;
    for (ModuleReport module : modules) {
      add(module.file(), "");
      module.functions().forEach(each -> add(each.file(), each.name()));
      module.gaps().forEach(each -> add(each.where().file(), each.function()));
    }
    untested.forEach(each -> add(each.file(), each.function()));
  }

  private void add(String file, String function) {
    names.computeIfAbsent(file, _ -> new TreeSet<>()).add(function);
  }

  /** The justifications in comments, in the order of the files. */
  List<Justification> comments(Consumer<String> warnings) {
    return Stream.concat(names.keySet().stream(), includedHeaders().stream())
        .distinct()
        .filter(path -> MENTION.matcher(read(path)).find())
        .flatMap(
            path ->
                JustificationComments.read(
                    path, text(path).file(), text(path).functions(), warnings)
                    .stream())
        .toList();
  }

  /** A comment at a prototype justifies nothing, so it needs a warning. */
  private Set<String> includedHeaders() {
    Set<String> found = new TreeSet<>();
    Set<String> elsewhere = new TreeSet<>();
    for (String path : names.keySet()) {
      for (Include include : Include.in(read(path))) {
        if (!include.isQuoted() || !include.isPortable()) {
          continue;
        }
        Path beside = Path.of(path).resolveSibling(include.name()).normalize();
        if (Files.isRegularFile(root.resolve(beside))) {
          found.add(beside.toString());
        } else {
          elsewhere.add(include.name());
        }
      }
    }
    List<Path> all = elsewhere.isEmpty() ? List.of() : ProjectFiles.below(root, "");
    for (String name : elsewhere) {
      List<Path> candidates = all.stream().filter(each -> each.endsWith(name)).toList();
      if (candidates.size() == 1) {
        found.add(root.relativize(candidates.getFirst()).toString());
      }
    }
    return found;
  }

  /** A place in the configuration, whose file is named from the working folder. */
  SourceSpan fromRoot(SourceSpan where) {
    Path file = ProjectFiles.real(root).relativize(ProjectFiles.real(Path.of(where.file())));
    return new SourceSpan(file.toString(), where.line(), 0);
  }

  /** The name of the function that holds a comment's lines; empty for other justifications. */
  String functionOf(Justification justification) {
    return justification
        .lines()
        .flatMap(lines -> text(justification.where().file()).at(lines.first()))
        .map(FunctionText::name)
        .orElse("");
  }

  /**
   * A short hash of the function or file, without comments and layout. It is empty for a folder,
   * and if there is no source.
   *
   * @param matched the places of the targets and of the untested code that it applies to
   */
  String hash(Justification justification, List<SourceSpan> matched) {
    List<List<String>> parts =
        code(justification, matched).filter(each -> !each.isEmpty()).distinct().toList();
    ContentHash hash = new ContentHash();
    parts.forEach(hash::add);
    return parts.isEmpty() ? "" : hash.toString().substring(0, HASH_DIGITS);
  }

  private Stream<List<String>> code(Justification justification, List<SourceSpan> matched) {
    if (justification.lines().isPresent()) {
      return Stream.of(text(justification.where().file()).around(justification.lines().get()));
    }
    if (justification.function().isEmpty()) {
      Path file = Path.of(justification.file().orElseThrow()).normalize();
      return names.keySet().stream()
          .filter(path -> Path.of(path).endsWith(file))
          .map(path -> text(path).file().on(new Justification.Lines(1, Integer.MAX_VALUE)));
    }
    List<List<String>> overloads = overloads(justification);
    return overloads.size() > 1
        ? overloads.stream()
        : matched.stream()
            .sorted()
            .map(at -> text(at.file()).around(new Justification.Lines(at.line(), at.line())));
  }

  /**
   * All functions that a name stands for: which of them have open targets may vary from run to run.
   */
  private List<List<String>> overloads(Justification justification) {
    String name = justification.function().orElseThrow();
    String word = name.replaceFirst(".*[.:]", "");
    List<String> files =
        names.entrySet().stream()
            .flatMap(
                each ->
                    each.getValue().stream()
                        .filter(function -> justification.names(each.getKey(), function))
                        .map(_ -> each.getKey()))
            .toList();
    return files.stream()
        .filter(_ -> files.size() > 1)
        .distinct()
        .map(this::text)
        .flatMap(
            text ->
                text.functions().stream()
                    .filter(each -> each.name().equals(word))
                    .map(each -> each.tokens(text.file())))
        .toList();
  }

  private Text text(String path) {
    return texts.computeIfAbsent(
        path,
        _ -> {
          SourceTokens file = SourceTokens.of(read(path), path.endsWith(".java"));
          return new Text(file, FunctionText.in(file));
        });
  }

  /** A class may have no source. Text that is not UTF-8 is taken as Latin-1. */
  private String read(String path) {
    try {
      byte[] bytes = Files.readAllBytes(root.resolve(path));
      String text = new String(bytes, StandardCharsets.UTF_8);
      return text.contains("\uFFFD") ? new String(bytes, StandardCharsets.ISO_8859_1) : text;
    } catch (IOException | InvalidPathException _) {
      return "";
    }
  }
}
