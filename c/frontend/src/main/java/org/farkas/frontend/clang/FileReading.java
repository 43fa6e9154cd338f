package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.SourceReader.ReadSource;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.jspecify.annotations.NullMarked;

/**
 * A C file that has been preprocessed and parsed, but not compiled. {@link MeasuredSource#read}
 * makes it from its own syntax trees, so that {@link ClangFrontEnd} need not read the file again.
 * It holds no tree, and outlives its scratch folder.
 */
@NullMarked
public final class FileReading {
  final CheckedSources sources;
  final ReadSource unit;
  private final Request request;
  private final Map<Path, String> hashes;

  /** The rules for make that name all files which the preprocessor has read. */
  private final List<String> rules;

  /** How the front end is to read a file that is the whole program. */
  public record Request(Path file, List<String> flags, MarkRequest marks, EntryRequest entries) {
    /** The other parts of the entries matter only after the file is read. */
    private List<Object> key() {
      return List.of(
          file, flags, marks, entries.further(), entries.volatileReads(), entries.units());
    }
  }

  /**
   * Takes a reading.
   *
   * @param hashes the result of {@link #hashesOf} before the file was parsed
   */
  FileReading(
      Request request,
      CheckedSources sources,
      ReadSource unit,
      Map<Path, String> hashes,
      Path scratch) {
    this.request = request;
    this.sources = sources;
    this.unit = unit;
    this.hashes = hashes;
    this.rules =
        ProjectFiles.below(scratch, ClangDriver.READ_FILES).stream()
            .map(it -> ProjectFiles.text(it, StandardCharsets.UTF_8))
            .toList();
  }

  static Map<Path, String> hashesOf(CheckedSources sources) {
    return sources.userFiles().stream()
        .filter(Files::isRegularFile)
        .collect(Collectors.toMap(it -> it, ContentHash::ofFile));
  }

  public Path file() {
    return request.file();
  }

  /** The length of its instrumented text. The memory that it takes grows with that. */
  public int textBytes() {
    return unit.instrumented().length();
  }

  /** Whether reading the file now, for this request, would give the same. */
  boolean serves(Request other) {
    return request.key().equals(other.key()) && hashes.equals(hashesOf(sources));
  }

  /** Writes the rules into the scratch folder of a program, for {@link SystemHeaders}. */
  void writeRules(Path scratch) throws IOException {
    for (int i = 0; i < rules.size(); i++) {
      Files.writeString(scratch.resolve("earlier" + i + ClangDriver.READ_FILES), rules.get(i));
    }
  }
}
