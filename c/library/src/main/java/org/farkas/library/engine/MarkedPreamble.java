package org.farkas.library.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a suite use the marked text of the files that it includes. The linker can give it the marked
 * copy of an inline function, but not that of a static function, or of an instance that no thunk
 * has.
 */
@NullMarked
public final class MarkedPreamble {
  private MarkedPreamble() {}

  /**
   * The flags that put the marked text and its macros before a suite, and that empty the files.
   *
   * @param files the project's files in that text
   * @param flags with which the suite would read them
   */
  public static List<String> flags(
      MeasuredSource source,
      LibraryObject.Marked marked,
      Collection<Path> files,
      List<String> flags,
      Path scratch)
      throws IOException {
    Path macros = scratch.resolve("macros.h");
    List<String> command =
        LibraryObject.command(source.model().file(), flags, List.of("-E", "-dM"), macros);
    LibraryProgram.require(
        LibraryObject.clang(command, macros, NativeBuild.CPP_TIMEOUT_MILLIS).apply(List.of()),
        "its headers cannot be read");
    Path text =
        Files.writeString(
            scratch.resolve("marked.hpp"),
            marked.text(source) + "\n" + Files.readString(macros, StandardCharsets.ISO_8859_1),
            StandardCharsets.ISO_8859_1);
    Path empty = Files.createFile(scratch.resolve("empty.h"));
    List<String> all =
        new ArrayList<>(List.of("-fbracket-depth=100000", "-include", text.toString()));
    files.forEach(it -> all.addAll(List.of("-Xclang", "-remap-file", "-Xclang", it + ";" + empty)));
    return all;
  }
}
