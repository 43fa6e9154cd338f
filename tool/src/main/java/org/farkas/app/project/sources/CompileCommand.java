package org.farkas.app.project.sources;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.driver.BuildFlags;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.farkas.frontend.clang.driver.ResponseFiles;
import org.jspecify.annotations.NullMarked;

/** Takes from a compiler's command line the flags that say what its source means. */
@NullMarked
final class CompileCommand {
  private static final Pattern LAUNCHER =
      Pattern.compile("(.*/)?(ccache|sccache|distcc|icecc|buildcache|env|time|nice)|\\w+=.*");

  /** Flags about warnings, debugging and messages; suites have their own. */
  private static final Pattern IRRELEVANT =
      Pattern.compile(
          "-W(?!p,-[DU]).*|-w|-?-pedantic.*|-g.*|-pipe|-c|-M[A-Z]*|-M[FTQ].+|-o.+|-f(no-)?(diagnostics-|color-diag|message-length).*|-f\\w+-prefix-map=.*|--");

  private static final Set<String> IRRELEVANT_WITH_VALUE = Set.of("-o", "-MF", "-MT", "-MQ", "-MJ");

  private CompileCommand() {}

  static List<String> flags(List<String> command, Path directory) {
    List<String> call =
        command.stream().dropWhile(word -> LAUNCHER.matcher(word).matches()).toList();
    List<String> words = ResponseFiles.expand(call.stream().skip(1).toList(), directory);
    List<String> flags = new ArrayList<>();
    for (Iterator<String> all = words.iterator(); all.hasNext(); ) {
      String word = all.next();
      if (IRRELEVANT_WITH_VALUE.contains(word) && all.hasNext()) {
        all.next();
      } else if (ClangFlags.takesValue(word) && all.hasNext()) {
        flags.addAll(List.of(word, all.next()));
      } else if (word.startsWith("-") && !IRRELEVANT.matcher(word).matches()) {
        flags.add(word); // other words are the source itself, or other inputs
      }
    }
    return CrossTarget.withImpliedFlags(
        call.isEmpty() ? "" : call.getFirst(), BuildFlags.normalize(flags, directory));
  }
}
