package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Executables;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/**
 * Lays out a new file with clang-format, if the project has a style and the program is installed.
 */
@NullMarked
record ProjectFormatter(LibraryContext context) {
  private static final int NEWEST_VERSION = 25;
  private static final int OLDEST_VERSION = 11;

  /** The text has one byte in each char. It stays as it is if the formatter fails. */
  String formatted(Path file, String text) throws IOException {
    Path real = context.root().resolve(file);
    boolean hasStyle =
        Stream.iterate(
                real.getParent(),
                it -> it != null && it.startsWith(context.root()),
                Path::getParent)
            .anyMatch(
                it ->
                    Files.exists(it.resolve(".clang-format"))
                        || Files.exists(it.resolve("_clang-format")));
    Optional<Path> program =
        Stream.concat(
                Stream.of(""),
                IntStream.iterate(NEWEST_VERSION, it -> it >= OLDEST_VERSION, it -> it - 1)
                    .mapToObj(it -> "-" + it))
            .filter(_ -> hasStyle)
            .flatMap(it -> Executables.find("clang-format" + it).stream())
            .findFirst();
    if (program.isEmpty()) {
      return text;
    }

    Path input =
        Files.writeString(context.newFolder().resolve("input"), text, StandardCharsets.ISO_8859_1);
    Path output = input.resolveSibling("output");
    // The helpers must come before the library's headers.
    List<String> command =
        List.of(program.get().toString(), "--sort-includes=false", "--assume-filename=" + real);
    boolean succeeded =
        ToolRun.run(command, context.root(), input, output, NativeBuild.TIMEOUT_MILLIS).succeeded();
    String result = ProjectFiles.text(output, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    boolean hasSameStart = result.stripLeading().startsWith(text.stripLeading().substring(0, 2));
    return succeeded && hasSameStart ? result : text;
  }
}
