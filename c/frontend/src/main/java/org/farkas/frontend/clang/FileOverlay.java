package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Texts that clang reads in place of files, under the files' own names. All texts here hold one
 * byte per char.
 */
@NullMarked
final class FileOverlay {
  private final Path folder;
  private final Map<Path, Path> copies = new LinkedHashMap<>();
  private int made;

  /** Creates an empty overlay that keeps its copies in a folder. */
  FileOverlay(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  /** Replaces a file's text. The file need not exist. */
  void put(Path file, String text) throws IOException {
    Path copy = copies.computeIfAbsent(key(file), _ -> folder.resolve("overlay" + made++ + ".h"));
    Files.writeString(copy, text, StandardCharsets.ISO_8859_1);
  }

  /** The text that clang reads for a name; empty if it is no file, such as {@code <built-in>}. */
  String text(Path file) throws IOException {
    Path actual = copies.getOrDefault(key(file), file);
    return Files.isRegularFile(actual) ? Files.readString(actual, StandardCharsets.ISO_8859_1) : "";
  }

  /** The flags that make clang use the overlay. */
  List<String> flags() throws IOException {
    if (copies.isEmpty()) {
      return List.of();
    }
    String roots =
        copies.entrySet().stream()
            .map(
                each ->
                    "{\"type\": \"file\", \"name\": %s, \"external-contents\": %s}"
                        .formatted(quoted(each.getKey()), quoted(each.getValue())))
            .collect(Collectors.joining(",\n"));
    Path overlay = folder.resolve("overlay.json");
    Files.writeString(
        overlay,
        "{\"version\": 0, \"use-external-names\": false, \"roots\": [\n" + roots + "\n]}\n");
    return List.of("-ivfsoverlay", overlay.toString());
  }

  /** Gives a file an earlier text again; it has no copy if that is its text on the disk. */
  void restore(Path file, String text) throws IOException {
    copies.remove(key(file));
    if (!text(file).equals(text)) {
      put(file, text);
    }
  }

  private static Path key(Path file) {
    return file.toAbsolutePath().normalize();
  }

  private static String quoted(Path file) {
    return '"' + file.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
