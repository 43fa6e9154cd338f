package org.farkas.app.project.kept;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.jspecify.annotations.NullMarked;

/** Finds the pieces of a suite that a failed build complains of. */
@NullMarked
public final class BuildErrors {
  private static final Pattern PLACE = Pattern.compile("(?:\\./)?([^:]+):(\\d{1,9}):\\d+: +(.*)");
  private static final Pattern CAUSED =
      Pattern.compile(
          "(fatal )?error: .*|required from .*|note: in (expansion|instantiation) of .*");
  private static final Pattern SYMBOL =
      Pattern.compile(
          "(?:(?:undefined|duplicate) symbol: |undefined reference to .|multiple definition of"
              + " .)(?:[^(]*::)?(\\w+)");

  private BuildErrors() {}

  /** The pieces with their first messages. */
  public static Map<Piece, String> in(SuiteText suite, String output) {
    Map<Piece, String> blamed = new LinkedHashMap<>();
    String error = "an error in a template";
    for (String line : output.lines().toList()) {
      error = line.contains("error: ") ? line.replaceFirst(".*?error: ", "") : error;
      String message = error;
      Matcher place = PLACE.matcher(line);
      Matcher symbol = SYMBOL.matcher(line);
      if (place.matches() && CAUSED.matcher(place.group(3)).matches()) {
        suite
            .at(place.group(1), Long.parseLong(place.group(2)))
            .filter(it -> !it.tokens().is(1, "define"))
            .ifPresent(it -> blamed.putIfAbsent(it, message));
      } else if (symbol.find()) {
        suite
            .pieces()
            .filter(
                it ->
                    !symbol.group().startsWith("undefined")
                        ? it.name().equals(symbol.group(1))
                        : (suite.testOf(it).isPresent() || it.isSharedByRows())
                            && suite
                                .tableOf(it)
                                .orElse(it)
                                .tokens()
                                .texts()
                                .anyMatch(symbol.group(1)::equals))
            .forEach(it -> blamed.putIfAbsent(it, line.substring(symbol.start())));
      }
    }
    return blamed;
  }
}
