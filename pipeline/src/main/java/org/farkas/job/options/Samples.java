package org.farkas.job.options;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * The example files of {@code --samples}.
 *
 * @param files those that are used, the shortest first
 * @param found how many files with contents there are
 */
@NullMarked
public record Samples(Path folder, List<Path> files, int found) {
  public static final int MAX_FILES = 256;

  /** Of a longer file, only the beginning is used. */
  public static final int MAX_BYTES = 32 << 10;

  /** The samples that the settings name, if any. */
  public static Optional<Samples> of(Settings settings) {
    return settings
        .find(Options.SAMPLES)
        .filter(each -> !each.isEmpty())
        .map(Values::path)
        .map(Samples::in);
  }

  /**
   * Lists a folder and its subfolders, without hidden names and empty files. Of too many files, it
   * takes some of every size.
   *
   * @param folder may also be a single file
   * @throws DiagnosticException if it is missing or cannot be read
   */
  public static Samples in(Path folder) {
    if (!Files.isDirectory(folder) && !Files.isRegularFile(folder)) {
      throw DiagnosticException.user(
          "samples-missing",
          "there is no folder " + folder,
          "give --samples a folder that contains example input files");
    }
    Map<Path, Long> sizes = new HashMap<>();
    try {
      addFiles(folder, sizes);
    } catch (IOException e) {
      throw unreadable(folder, e);
    }
    List<Path> all =
        sizes.entrySet().stream()
            .sorted(
                Map.Entry.<Path, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
            .map(Map.Entry::getKey)
            .toList();
    int used = Math.min(MAX_FILES, all.size());
    return new Samples(
        folder,
        LongStream.range(0, used).mapToObj(i -> all.get((int) (i * all.size() / used))).toList(),
        all.size());
  }

  /** Links to folders are not followed, because they may form a cycle. */
  private static void addFiles(Path path, Map<Path, Long> sizes) throws IOException {
    if (Files.isDirectory(path)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(path, "[!.]*")) {
        for (Path child : children) {
          if (!Files.isSymbolicLink(child) || !Files.isDirectory(child)) {
            addFiles(child, sizes);
          }
        }
      }
    } else if (Files.isRegularFile(path) && Files.size(path) > 0) {
      sizes.put(path, Files.size(path));
    }
  }

  /** The different contents, the shortest first. */
  public List<byte[]> read() {
    Set<ByteBuffer> contents = new LinkedHashSet<>();
    for (Path file : files) {
      try (InputStream in = Files.newInputStream(file)) {
        contents.add(ByteBuffer.wrap(in.readNBytes(MAX_BYTES)));
      } catch (IOException e) {
        throw unreadable(file, e);
      }
    }
    return contents.stream().map(ByteBuffer::array).toList();
  }

  /** A hash of the contents; names and places do not count. */
  public String hash() {
    return new ContentHash()
        .add(read().stream().map(ContentHash::ofBytes).sorted().toList())
        .toString();
  }

  /** What the user should know about files that are not used. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (found == 0) {
      warnings.add(
          "--samples: %s contains no files, or only empty and hidden ones".formatted(folder));
    } else if (found > files.size()) {
      warnings.add(
          "--samples: only %d of the %d files in %s are used"
              .formatted(files.size(), found, folder));
    }
    long cut = files.stream().filter(file -> file.toFile().length() > MAX_BYTES).count();
    if (cut > 0) {
      warnings.add(
          "--samples: only the first %d KiB of %s are used"
              .formatted(
                  MAX_BYTES >> 10, cut == 1 ? files.getLast() : cut + " files in " + folder));
    }
    return warnings;
  }

  private static DiagnosticException unreadable(Path path, IOException e) {
    String why =
        e instanceof AccessDeniedException denied
            ? "no permission for " + denied.getFile()
            : e.getMessage();
    return DiagnosticException.user(
        "file-unreadable", "cannot read the samples in " + path + ": " + why, "");
  }
}
