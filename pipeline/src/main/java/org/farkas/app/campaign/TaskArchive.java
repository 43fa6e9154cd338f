package org.farkas.app.campaign;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/** A task or its result as a zip file: one JSON message and the files of one folder. */
@NullMarked
final class TaskArchive {
  private static final String MESSAGE = "message.json";
  private static final String FILES = "files/";

  /** These say that the other files of their folder are complete, so they are stored last. */
  private static final Set<String> STATE_FILES = Set.of("module.json", "state.json");

  private TaskArchive() {}

  /** The folder need not exist. */
  static void write(Path archive, Record message, Optional<Path> folder) throws IOException {
    try (ZipOutputStream zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
      zip.putNextEntry(new ZipEntry(MESSAGE));
      zip.write(RecordJson.write(message).getBytes(StandardCharsets.UTF_8));
      for (Path file : folder.isPresent() ? filesIn(folder.get()) : List.<Path>of()) {
        zip.putNextEntry(new ZipEntry(FILES + folder.get().relativize(file)));
        Files.copy(file, zip);
      }
    }
  }

  static <T extends Record> T message(Path archive, Class<T> type) throws IOException {
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      return RecordJson.parse(
          new String(
              zip.getInputStream(zip.getEntry(MESSAGE)).readAllBytes(), StandardCharsets.UTF_8),
          type);
    }
  }

  /**
   * Makes a subfolder of the output hold the archive's files.
   *
   * @param replaced from {@link #hashesIn}; these files are deleted unless the archive has them
   * @throws DiagnosticException if one of them was edited since then; nothing is written
   */
  static void unpack(Path archive, Path out, String subfolder, Map<Path, String> replaced)
      throws IOException {
    Path folder = out.resolve(subfolder);
    replaced.forEach(
        (file, hash) -> {
          if (Files.exists(file) && !ContentHash.ofFile(file).equals(hash)) {
            throw DiagnosticException.user(
                "output-edited",
                file + " was edited while the campaign ran, and would be overwritten",
                "run the command again");
          }
        });
    OutputFolder output = new OutputFolder(out, "", true);
    Set<Path> stale = new HashSet<>(replaced.keySet());
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      List<? extends ZipEntry> entries =
          zip.stream()
              .filter(each -> each.getName().startsWith(FILES))
              .sorted(
                  Comparator.comparing(
                      each -> STATE_FILES.contains(each.getName().replaceFirst(".*/", ""))))
              .toList();
      for (ZipEntry entry : entries) {
        String name = entry.getName().substring(FILES.length());
        if (!folder.resolve(name).normalize().startsWith(folder)) {
          throw new IOException("the name %s leads out of %s".formatted(name, folder));
        }
        output.store(
            new OutputFile(
                subfolder + "/" + name, zip.getInputStream(entry).readAllBytes(), false));
        stale.remove(folder.resolve(name));
      }
    }
    stale.forEach(file -> output.delete(out.relativize(file).toString()));
  }

  static Map<Path, String> hashesIn(Path folder) throws IOException {
    return filesIn(folder).stream().collect(Collectors.toMap(each -> each, ContentHash::ofFile));
  }

  /** The file itself, or the files below a folder. */
  static List<Path> filesIn(Path path) throws IOException {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
