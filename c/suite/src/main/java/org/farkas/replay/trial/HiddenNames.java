package org.farkas.replay.trial;

import java.io.IOException;
import java.lang.foreign.Linker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Activity;
import org.farkas.base.ToolRun;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.syntax.WordsOfText;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the names that a suite takes from the source, and that are macros where its tests stand.
 * The source may define such a macro after the declaration, or any header that follows may. It also
 * finds names that the system headers of a suite would take from the source.
 */
@NullMarked
final class HiddenNames {
  private static final Pattern DIRECTIVE = Pattern.compile("#(define|undef) ([\\w$]+)(.*)");
  private static final Pattern LINE_MARKER = Pattern.compile("# \\d+ \"(.*)\"(.*)");

  /** Suites need these macros themselves. */
  private static final Pattern NEEDED =
      Pattern.compile("bool|errno|(INT|LL?ONG)_(MIN|MAX)|__\\w+__|__builtin_\\w+");

  private HiddenNames() {}

  /**
   * Preprocesses a suite. A macro hides a name if that name is left in an included file.
   *
   * @param compiler with its flags and its language
   * @param called whether a macro with parameters of this name must go, too
   */
  static SortedSet<String> in(
      EmittedFile suite,
      List<String> compiler,
      Predicate<String> called,
      Path folder,
      Path scratch) {
    String text = preprocessed(suite.content(), compiler, folder, scratch);
    Map<String, String> macros = new HashMap<>();
    for (String line : text.lines().toList()) {
      Matcher directive = DIRECTIVE.matcher(line);
      if (directive.matches() && directive.group(1).equals("define")) {
        macros.put(directive.group(2), directive.group(3));
      } else if (directive.matches()) {
        macros.remove(directive.group(2));
      }
    }
    Set<String> spelled = new HashSet<>();
    suite.parts().values().forEach(part -> spelled.addAll(WordsOfText.of(part)));
    macros
        .entrySet()
        .removeIf(
            macro ->
                !spelled.contains(macro.getKey())
                    || NEEDED.matcher(macro.getKey()).matches()
                    || macro.getValue().strip().equals(macro.getKey())
                    || macro.getValue().contains("farkas_")
                    || (macro.getValue().startsWith("(") && !called.test(macro.getKey())));
    SortedSet<String> hidden = new TreeSet<>(macros.keySet());
    if (!hidden.isEmpty()) {
      hidden.retainAll(words(text, marker -> !marker.group(1).equals("<stdin>")));
    }
    return hidden;
  }

  /**
   * The names of the C library that a source uses for something else, such as {@code pipe} or
   * {@code y1}, and that can be renamed in a suite's headers. They occur in the user's files, in no
   * system header that these include, and in no header of the C++ library that the suite includes.
   */
  static SortedSet<String> ofLibrary(
      Path source, EmittedFile suite, List<String> compiler, Path folder, Path scratch) {
    String alone = preprocessed("#include \"%s\"\n".formatted(source), compiler, folder, scratch);
    String whole = preprocessed(suite.content(), compiler, folder, scratch);
    Predicate<Matcher> system = marker -> marker.group(2).contains("3");
    SortedSet<String> names = words(alone, system.negate());
    names.removeAll(words(alone, system));
    names.removeAll(words(whole, system.and(marker -> marker.group(1).contains("/c++/"))));
    names.removeIf(name -> Linker.nativeLinker().defaultLookup().find(name).isEmpty());
    return names;
  }

  /** The words of a preprocessed text that follow some of its line markers. */
  private static SortedSet<String> words(String text, Predicate<Matcher> wanted) {
    SortedSet<String> words = new TreeSet<>();
    boolean inside = false;
    for (String line : text.lines().toList()) {
      Matcher marker = LINE_MARKER.matcher(line);
      if (marker.matches()) {
        inside = wanted.test(marker);
      } else if (inside && !line.startsWith("#")) {
        words.addAll(WordsOfText.of(line));
      }
    }
    return words;
  }

  /** Whatever the preprocessor refuses, the trial reports. */
  private static String preprocessed(
      String text, List<String> compiler, Path folder, Path scratch) {
    try (var _ = Activity.COMPILERS.start()) {
      Files.createDirectories(folder);
      Path input = Files.writeString(Files.createTempFile(scratch, "suite", ""), text);
      Path output = Files.createTempFile(scratch, "preprocessed", "");
      List<String> command = new ArrayList<>(compiler);
      command.addAll(List.of("-w", "-E", "-dD", "-"));
      ToolRun run = ToolRun.run(command, folder, input, output, NativeBuild.TIMEOUT_MILLIS);
      Files.delete(input);
      Files.delete(output);
      return run.succeeded() ? run.output() : "";
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }
}
