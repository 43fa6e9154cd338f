package org.farkas.library.engine;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.farkas.base.ContentHash;
import org.farkas.base.DebugLog;
import org.farkas.base.NativeLibraries;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.clang.driver.MakeRules;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps object files for later runs. One is reused while no file that its compiler has read has
 * changed. Several processes may share the folder. A cache that fails only costs time.
 *
 * @param mostBytes beyond this size, the files that were used longest ago are deleted
 */
@NullMarked
record ObjectCache(Path folder, long mostBytes) {
  /** The clock of file times lags behind the system's by up to a tick. */
  private static final long TICK_MILLIS = 20;

  /** A compilation, and the time that it took when it really ran. */
  record Compiled(ToolRun run, long millis) {
    static Compiled by(Function<List<String>, ToolRun> compiler, List<String> flags) {
      long start = System.nanoTime();
      ToolRun run = compiler.apply(flags);
      return new Compiled(run, (System.nanoTime() - start) / 1_000_000);
    }
  }

  /** The stamps are by the absolute paths of the files that the compiler has read. */
  record Entry(String object, long millis, Map<String, String> stamps) {}

  static ObjectCache ofUser() {
    return new ObjectCache(NativeLibraries.cacheDirectory().resolve("objects"), 500L << 20);
  }

  /**
   * Makes an object file.
   *
   * @param identity the command, the texts that it reads in the object's folder, and whatever
   *     decides which headers it finds
   * @param from the folder in which the compiler runs
   * @param compiler runs the command with further flags
   */
  Compiled compile(
      List<String> identity, Path from, Path object, Function<List<String>, ToolRun> compiler) {
    String key = new ContentHash().add(identity).toString();
    Optional<Compiled> reused = reuse(key, object);
    if (reused.isPresent()) {
      return reused.get();
    }
    Path rule = Path.of(object + ".d");
    Instant start = Instant.now().minusMillis(TICK_MILLIS);
    Compiled compiled = Compiled.by(compiler, List.of("-MD", "-MF", rule.toString()));
    try {
      Map<String, String> stamps = new TreeMap<>();
      boolean keeps = compiled.run.succeeded();
      for (String name :
          keeps ? MakeRules.prerequisites(Files.readString(rule)) : List.<String>of()) {
        Path file = from.resolve(name);
        if (!file.startsWith(object.resolveSibling(""))) {
          // A later run no longer has the compiler's folder.
          Path lasting = name.startsWith("/") ? file : file.normalize();
          stamps.put(lasting.toString(), stamp(file));
          keeps &= changed(file).toInstant().isBefore(start);
        }
      }
      if (keeps) {
        String name = new ContentHash().add(key).add(stamps.toString()) + ".o";
        store(name, Files.readAllBytes(object));
        store(
            key,
            RecordJson.write(new Entry(name, compiled.millis, stamps))
                .getBytes(StandardCharsets.UTF_8));
        deleteOldest();
      }
    } catch (IOException | InvalidPathException e) {
      DebugLog.log("an object is not kept: %s", e);
    }
    return compiled;
  }

  private Optional<Compiled> reuse(String key, Path object) {
    Optional<Entry> entry = RecordJson.read(folder.resolve(key), Entry.class);
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    try {
      for (Map.Entry<String, String> each : entry.get().stamps.entrySet()) {
        if (!stamp(Path.of(each.getKey())).equals(each.getValue())) {
          return Optional.empty();
        }
      }
      Files.copy(folder.resolve(entry.get().object), object, StandardCopyOption.REPLACE_EXISTING);
      for (String name : List.of(key, entry.get().object)) {
        Files.setLastModifiedTime(folder.resolve(name), FileTime.from(Instant.now()));
      }
      DebugLog.log("an object of an earlier run is reused as %s", object.getFileName());
      return Optional.of(new Compiled(new ToolRun(0, ""), entry.get().millis));
    } catch (IOException _) {
      return Optional.empty(); // a header or the object is gone
    }
  }

  /** Unlike the time of modification, no tool can set this time back. */
  private static FileTime changed(Path file) throws IOException {
    return (FileTime) Files.getAttribute(file, "unix:ctime");
  }

  private static String stamp(Path file) throws IOException {
    return Files.size(file) + " " + changed(file);
  }

  private void store(String name, byte[] content) throws IOException {
    Path partial = Files.createTempFile(Files.createDirectories(folder), "new", ".part");
    Files.move(Files.write(partial, content), folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private void deleteOldest() throws IOException {
    long bytes = 0;
    for (Map.Entry<File, Long> each :
        ProjectFiles.entries(folder).stream()
            .map(it -> Map.entry(it.toFile(), it.toFile().lastModified()))
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .toList()) {
      bytes += each.getKey().length();
      if (bytes > mostBytes) {
        Files.deleteIfExists(each.getKey().toPath());
      }
    }
  }
}
