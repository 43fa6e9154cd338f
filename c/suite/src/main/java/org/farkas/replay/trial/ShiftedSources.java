package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/**
 * Copies of source files as another checkout has them on another day: at other paths, with other
 * line numbers, and with another date. They lie below one root as the originals lie below {@code
 * /}, so relative includes and flags keep their meaning.
 */
@NullMarked
final class ShiftedSources {
  /** The shift is odd, and changes both low bytes of a line number. */
  private static final int FIRST_LINE = 1238;

  private static final Pattern PATH_IN_FLAG = Pattern.compile("(-[A-Za-z]*)?(/.*)");
  private static final String BYTE_ORDER_MARK = "^\u00ef\u00bb\u00bf";

  private final Path root;

  /** It differs from the present in each of its fields. */
  private final ZonedDateTime date =
      ZonedDateTime.now(ZoneId.systemDefault())
          .plusYears(1)
          .plusMonths(5)
          .plusDays(11)
          .plusHours(7)
          .plusMinutes(23)
          .plusSeconds(31);

  ShiftedSources(Path root) {
    this.root = root;
  }

  /** Copies a file that a compiler has read under this name, unless that has been done. */
  void add(Path file) throws IOException {
    Path absolute = file.toAbsolutePath();
    // A name such as a/../b/c.h needs the folder a, too.
    for (Path folder = absolute.getParent(); folder != null; folder = folder.getParent()) {
      Files.createDirectories(copyOf(folder));
    }
    // "#pragma once" must see one file, whatever symbolic links lead to it.
    Path copy = copyOf(ProjectFiles.real(absolute));
    if (!Files.exists(copy)) {
      Files.createDirectories(copy.resolveSibling(""));
      String name = copy.toString().replace("\\", "\\\\").replace("\"", "\\\"");
      String line = "#line %d \"%s\"\n".formatted(FIRST_LINE, name);
      Files.writeString(
          copy,
          new String(line.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)
              + Files.readString(absolute, StandardCharsets.ISO_8859_1)
                  .replaceFirst(BYTE_ORDER_MARK, ""),
          StandardCharsets.ISO_8859_1);
      Files.setLastModifiedTime(copy, FileTime.from(date.toInstant())); // for __TIMESTAMP__
    }
    if (!Files.exists(copyOf(absolute), LinkOption.NOFOLLOW_LINKS)) {
      Files.createSymbolicLink(copyOf(absolute), copy);
    }
  }

  private Path copyOf(Path file) {
    return root.resolve(file.toAbsolutePath().normalize().toString().substring(1));
  }

  /** A compiler that reads the copies in place of the files of another one. */
  SuiteCompiler compiler(SuiteCompiler usual) {
    SuiteBuild build = usual.build();
    return usual.with(
        new SuiteBuild(
            build.program(),
            build.needsClang(),
            moved(build.flags()),
            build.parts().stream().map(this::part).toList(),
            build.libraries()),
        copyOf(usual.folder()));
  }

  private SuiteBuild.Part part(SuiteBuild.Part usual) {
    Stream<String> dates =
        Stream.of(definition("__DATE__", "MMM ppd yyyy"), definition("__TIME__", "HH:mm:ss"));
    return new SuiteBuild.Part(
        moved(usual.source()), Stream.concat(moved(usual.flags()).stream(), dates).toList());
  }

  private String definition(String macro, String pattern) {
    return "-D%s=\"%s\""
        .formatted(macro, DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(date));
  }

  private List<String> moved(List<String> flags) {
    return flags.stream().map(this::moved).toList();
  }

  /** An absolute path leads to its copy, if it has one. */
  private String moved(String flag) {
    Matcher path = PATH_IN_FLAG.matcher(flag);
    return path.matches() && Files.exists(copyOf(Path.of(path.group(2))))
        ? flag.substring(0, path.start(2)) + copyOf(Path.of(path.group(2)))
        : flag;
  }
}
