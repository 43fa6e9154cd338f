package org.farkas.app.project.sources;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.base.Executables;
import org.farkas.frontend.clang.driver.BuildCompiler;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.FlagSpellings;
import org.farkas.frontend.clang.driver.ResponseFiles;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** A compiler's command line, as a build runs it in a directory. */
@NullMarked
record CompileCommand(List<String> words, Path directory) {
  private static final Pattern LAUNCHER =
      Pattern.compile(
          "(s|build)?ccache|buildcache|distcc|icecc|gomacc|rewrapper|env|time|nice|xcrun"
              + "|cmake|__run_co_compile|(ba|da)?sh|libtool|compile|python[\\d.]*");

  private static final Pattern SOURCE_LANGUAGE = Pattern.compile(" -x ?c(\\+\\+)? ");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)\\w+=.*");
  private static final Set<String> LAUNCHER_OPTIONS_WITH_VALUE = Set.of("-u", "-n", "-C", "--tag");

  /** Flags about warnings, debugging and messages; suites have their own. */
  private static final Pattern IRRELEVANT =
      Pattern.compile(
          "-W(?!p,).*|-w|-?-pedantic.*|-g.*|-pipe|-c|-M[A-Z]*|-M[FTQ].+|-o.+|-f(no-)?(color-diag|message-length).*|-f\\w+-prefix-map=.*|--");

  /** The flags that say what the source means, with those that the compiler implies. */
  List<String> flags(PrecompiledHeaders headers, Language language) {
    int start = compilerIndex();
    // CMake writes the map of C++ modules only during a build, even for a file that uses none.
    List<String> given =
        words.stream().skip(start + 1L).filter(it -> !it.matches("@.*\\.modmap")).toList();
    List<String> flags = new ArrayList<>();
    Iterator<String> all =
        FlagSpellings.shortened(ResponseFiles.expand(given, directory)).iterator();
    while (all.hasNext()) {
      String word = all.next();
      if (BuildFlags.dropsWithValue(word) && all.hasNext()) {
        all.next();
      } else if (word.equals("-arch") && all.hasNext()) {
        flags.add("--target=" + all.next() + "-apple-darwin");
      } else if (ClangFlags.takesValue(word) && all.hasNext()) {
        flags.addAll(List.of(word, all.next()));
      } else if (word.startsWith("-") && !IRRELEVANT.matcher(word).matches()) {
        flags.add(word); // other words are the source itself, or other inputs
      }
    }
    return compiler(start)
        .complete(BuildFlags.reduce(headers.asText(flags, directory), directory), language);
  }

  /** The file of its compiler, if Farkas may run it. */
  Optional<Path> compilerFile() {
    return compiler(compilerIndex()).asked();
  }

  /** Whether {@code -x} makes it compile its file as a C or C++ source, whatever the name is. */
  boolean namesSourceLanguage() {
    return SOURCE_LANGUAGE.matcher(String.join(" ", words)).find() && output().isPresent();
  }

  /** The file that {@code -o} names. */
  Optional<String> output() {
    int at = words.lastIndexOf("-o");
    return at < 0 || at + 1 == words.size() ? Optional.empty() : Optional.of(words.get(at + 1));
  }

  /** The place of the compiler, after launchers with their options, and after a wrapper. */
  private int compilerIndex() {
    int at = 0;
    while (at < words.size()) {
      String word = words.get(at);
      boolean wrapper =
          !BuildCompiler.isUsualName(name(word))
              && at + 1 < words.size()
              && !words.get(at + 1).startsWith("-")
              && BuildCompiler.isUsualName(name(words.get(at + 1)));
      if (LAUNCHER_OPTIONS_WITH_VALUE.contains(word)) {
        at += 2;
      } else if (wrapper
          || word.startsWith("-")
          || ASSIGNMENT.matcher(word).matches()
          || LAUNCHER.matcher(name(word).replaceFirst("\\.exe$", "")).matches()) {
        at++;
      } else {
        break;
      }
    }
    return at;
  }

  private BuildCompiler compiler(int at) {
    String word = at < words.size() ? words.get(at) : "";
    return new BuildCompiler(name(word), installed(word, at), directory);
  }

  private Optional<Path> installed(String word, int at) {
    try {
      if (word.contains("/")) {
        return Optional.of(directory.resolve(word).normalize())
            .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
      }
      return words.stream()
          .limit(at)
          .filter(each -> each.startsWith("PATH="))
          .flatMap(
              each -> Executables.find(List.of(word), each.substring("PATH=".length())).stream())
          .findFirst()
          .or(() -> Executables.find(word))
          .map(Path::toAbsolutePath);
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  private static String name(String program) {
    return program.substring(Math.max(program.lastIndexOf('/'), program.lastIndexOf('\\')) + 1);
  }
}
