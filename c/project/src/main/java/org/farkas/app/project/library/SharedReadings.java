package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.frontend.clang.FileReading;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.replay.run.SymbolTable;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Hands what the library search has read and compiled of each C file to the searches of its
 * functions. Files have absolute paths. Safe for several threads.
 */
@NullMarked
public final class SharedReadings {
  /** Readings wait in memory, so the files beyond this much text are read twice. */
  private static final long MAX_TEXT_BYTES = 8 << 20;

  private final Map<Path, Supplier<SourceRequest>> expected = new ConcurrentHashMap<>();
  private final Map<Path, FileReading> readings = new ConcurrentHashMap<>();
  private final Map<Path, Set<String>> emitted = new ConcurrentHashMap<>();
  private final AtomicLong textBytes = new AtomicLong();

  /** Says that a file will probably be opened with this request. */
  public void expect(Path file, Supplier<SourceRequest> request) {
    expected.put(file, request);
  }

  /** Present if the library search is to read a file for the other searches too. */
  Optional<MeasuredSource.Sharing> sharing(Path file) {
    return Optional.ofNullable(expected.get(file))
        .filter(_ -> textBytes.get() < MAX_TEXT_BYTES)
        .map(Supplier::get)
        .filter(it -> it.others().isEmpty())
        .map(it -> new MeasuredSource.Sharing(ClangEngine.readingOf(it), this::add));
  }

  private void add(FileReading reading) {
    textBytes.addAndGet(reading.textBytes());
    readings.put(reading.file(), reading);
  }

  /** Notes the functions in a library's plain objects, if the build's compiler has made them. */
  void addObjects(OpenLibrary library, List<String> plainObjects) throws IOException {
    BuildToolchain toolchain = library.toolchain;
    if (library.language == Language.C
        && (toolchain.compiler().isEmpty() || toolchain.compiler().equals(toolchain.gcc()))) {
      for (int i = 0; i < library.files.size(); i++) {
        emitted.put(
            library.context.root().resolve(library.files.get(i).source().file()),
            SymbolTable.linkageOf(Path.of(plainObjects.get(i))).functions());
      }
    }
  }

  public Optional<FileReading> of(Path file) {
    return Optional.ofNullable(readings.get(file));
  }

  /** The functions that the build's compiler has emitted for a file, if that is known. */
  public Optional<Set<String>> emittedFor(Path file) {
    return Optional.ofNullable(emitted.get(file));
  }

  /** Frees a reading. Call it before the file's searches start, because they change its mutants. */
  public void release(Path file) {
    readings.remove(file);
  }
}
