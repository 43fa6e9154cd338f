package org.farkas.app.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.SourceSpan;
import org.farkas.job.board.Board;
import org.farkas.job.board.CommandTemplate;
import org.farkas.job.options.Values;
import org.farkas.report.BoardRun;
import org.jspecify.annotations.NullMarked;

/** Reads the {@code boards} of a {@code farkas.yaml}. */
@NullMarked
final class BoardEntries {
  private static final List<String> KEYS = FileKey.BOARDS.memberNames();
  private static final long DEFAULT_TIMEOUT_MILLIS = 30_000;
  private static final Pattern SIZE = Pattern.compile("(?i)([1-9]\\d{0,9}) ?(?:([KM])(?:i?B)?)?");
  private static final Pattern COMPILER = Pattern.compile("(?!-)[\\w./+-]*(cc|clang)(-[\\d.]+)?");

  private BoardEntries() {}

  static List<Board> read(YamlNode.Mapping boards, Path folder) {
    List<Board> all = new ArrayList<>();
    boards
        .members()
        .forEach(
            (name, entry) -> all.add(board(name, boards.placeOf(name), entry.asMapping(), folder)));
    return all;
  }

  private static Board board(String name, SourceSpan where, YamlNode.Mapping entry, Path folder) {
    if (!name.matches("[A-Za-z0-9][\\w.-]{0,63}") || name.equals(BoardRun.HOST)) {
      throw ConfigurationFile.wrong(
          where,
          "'%s' cannot be the name of a board".formatted(name),
          "use letters, digits, '-', '_' and '.'; 'host' is this machine");
    }
    entry.requireKeysAmong(KEYS, "a board");
    String build = command(entry, "build", where);
    for (String placeholder : List.of("flags", "sources", "image")) {
      if (!new CommandTemplate(build).has(placeholder)) {
        throw ConfigurationFile.wrong(
            entry.placeOf("build"),
            "the build command lacks {%s}".formatted(placeholder),
            "an example: arm-none-eabi-gcc -mcpu=cortex-m4 {flags} {sources} start.c -o {image}");
      }
    }
    List<String> words = List.of(build.split("[\\s\"']+", -1));
    return new Board(
        name,
        build,
        command(entry, "run", where),
        folder,
        entry
            .text("compiler")
            .or(() -> words.stream().filter(COMPILER.asMatchPredicate()).findFirst())
            .orElse(""),
        words.stream().filter(word -> word.matches("-m\\w[\\w=.+-]*|--target=\\S+")).toList(),
        bytes(entry, "flash"),
        bytes(entry, "ram"),
        timeoutMillis(entry),
        false);
  }

  private static String command(YamlNode.Mapping entry, String key, SourceSpan where) {
    return entry
        .text(key)
        .orElseThrow(
            () ->
                ConfigurationFile.wrong(
                    where,
                    "this board has no '%s'".formatted(key),
                    "each board needs a build command and a run command"))
        .strip();
  }

  private static long bytes(YamlNode.Mapping entry, String key) {
    Optional<String> text = entry.text(key);
    if (text.isEmpty()) {
      return 0;
    }
    Matcher size = SIZE.matcher(text.get());
    if (!size.matches()) {
      throw ConfigurationFile.wrong(
          entry.placeOf(key),
          "'%s' is not a size".formatted(text.get()),
          "give a number of bytes, such as 2048, 64K or 1M");
    }
    String unit = size.group(2);
    return Long.parseLong(size.group(1)) << (unit == null ? 0 : unit.matches("[kK]") ? 10 : 20);
  }

  private static long timeoutMillis(YamlNode.Mapping entry) {
    try {
      return entry.text("timeout").map(Values::millis).orElse(DEFAULT_TIMEOUT_MILLIS);
    } catch (IllegalArgumentException e) {
      throw ConfigurationFile.wrong(entry.placeOf("timeout"), String.valueOf(e.getMessage()), "");
    }
  }
}
