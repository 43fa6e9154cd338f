package org.farkas.library.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.farkas.base.ToolRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compiler of these tests copies a header into the object. */
class ObjectCacheTest {
  @TempDir Path folder;
  private Path header;
  private ObjectCache cache;
  private int compilations;
  private int exitCode;

  @BeforeEach
  void writeHeader() throws Exception {
    header = folder.resolve("my header.h");
    cache = new ObjectCache(folder.resolve("cache"), 1 << 20);
    edit("one");
  }

  /** A file that is as new as a compilation may have changed during it. */
  private void edit(String text) throws Exception {
    Files.writeString(header, text);
    Thread.sleep(60);
  }

  private String compile(String command) throws IOException {
    return compile(command, () -> {});
  }

  private String compile(String command, Runnable afterReading) throws IOException {
    Path object = Files.createTempDirectory(folder, "scratch").resolve("a.o");
    cache.compile(
        List.of(command),
        folder,
        object,
        flags -> {
          compilations++;
          try {
            Files.copy(header, object);
            Files.writeString(Path.of(flags.getLast()), "a.o: \\\n my\\ header.h\n");
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          afterReading.run();
          return new ToolRun(exitCode, "");
        });
    return Files.readString(object);
  }

  @Test
  void onlyTheSameCommandReusesAnObject() throws Exception {
    compile("-O0");

    assertThat(compile("-O0")).isEqualTo("one");
    assertThat(compilations).isEqualTo(1);
    compile("-O2");
    assertThat(compilations).isEqualTo(2);
  }

  @Test
  void anEditThatKeepsSizeAndDateIsNoticed() throws Exception {
    compile("-O0");
    FileTime date = Files.getLastModifiedTime(header);
    edit("two");
    Files.setLastModifiedTime(header, date);

    assertThat(compile("-O0")).isEqualTo("two");
  }

  @Test
  void anEditDuringTheCompilationIsNoticed() throws Exception {
    Path edited = Files.writeString(folder.resolve("edited"), "two");

    assertThat(compile("-O0", () -> assertThat(edited.toFile().renameTo(header.toFile())).isTrue()))
        .isEqualTo("one");
    assertThat(compile("-O0")).isEqualTo("two");
  }

  @Test
  void aFailedCompilationRunsAgain() throws Exception {
    exitCode = 1;
    compile("-O0");
    compile("-O0");

    assertThat(compilations).isEqualTo(2);
  }

  @Test
  void aCacheThatCannotBeWrittenStillCompiles() throws Exception {
    Files.writeString(cache.folder(), "a file");

    assertThat(compile("-O0")).isEqualTo("one");
  }

  @Test
  void aFullCacheKeepsItsSize() throws Exception {
    edit("x".repeat(400_000));
    for (String command : List.of("-O0", "-O1", "-O2", "-O3")) {
      compile(command);
    }

    try (var files = Files.list(cache.folder())) {
      assertThat(files.mapToLong(it -> it.toFile().length()).sum()).isBetween(800_000L, 1L << 20);
    }
  }
}
