package org.farkas.app.delivery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.frontend.clang.dialect.HostCopies;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.store.StoredSuite;
import org.jspecify.annotations.NullMarked;

/**
 * Where a suite finds the program's files: in their places, or as {@link HostCopies}.
 *
 * @param tests the folder of the suite, absolute
 * @param folder of the copies, as it reads from there
 */
@NullMarked
record SuiteSources(HostCopies copies, Path tests, Path folder) {

  /** The copies as they are delivered with a suite. */
  static SuiteSources delivered(HostCopies copies, SuiteOrder order) {
    return new SuiteSources(copies, order.folder(), Path.of(HostCopies.folderOf(order.unit())));
  }

  /** The same copies in a scratch folder, because a suite is tried before it is delivered. */
  SuiteSources writtenTo(Path scratch) {
    try {
      Path place = Files.createTempDirectory(scratch, "copies").toRealPath();
      write(place, copies.files(place, tests), scratch);
      return new SuiteSources(copies, tests, place);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  /** Writes texts with one byte per char into a folder within the scratch folder. */
  static void write(Path place, Map<String, String> texts, Path scratch) {
    try {
      for (Map.Entry<String, String> each : texts.entrySet()) {
        Path file = place.resolve(each.getKey());
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, each.getValue(), StandardCharsets.ISO_8859_1);
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  /** The copies by their names within the folder. */
  Map<String, String> texts() {
    return copies.files(tests.resolve(folder), tests);
  }

  /** The file to compile for one of the user's, as it reads from the suite's folder. */
  Path pathOf(Path original) {
    return copies.nameOf(original).map(folder::resolve).orElse(tests.relativize(original));
  }

  List<String> flags(List<String> flags) {
    return copies.flags(flags, folder, tests);
  }

  /** The files for these texts of the folder, and their checksums. */
  List<OutputFile> files(Map<String, String> texts) {
    return files(texts, List.copyOf(copies.copies().keySet()));
  }

  /** The same, with the checksums of these files of the user. */
  List<OutputFile> files(Map<String, String> texts, List<Path> watched) {
    List<OutputFile> files = new ArrayList<>();
    texts.entrySet().stream()
        .map(
            each ->
                new OutputFile(
                    "tests/" + folder.resolve(each.getKey()),
                    each.getValue().getBytes(StandardCharsets.ISO_8859_1),
                    false))
        .forEach(files::add);
    if (!files.isEmpty()) {
      files.add(
          OutputFile.text(
              "tests/" + folder.resolve(HostCopies.CHECKSUMS), checksums(texts, watched), false));
    }
    return files;
  }

  /** For {@code sha256sum --check}, which then notices that a copy is out of date. */
  private String checksums(Map<String, String> texts, List<Path> watched) {
    Stream<String> originals =
        watched.stream().map(file -> StoredSuite.hashOf(file) + "  " + tests.relativize(file));
    // sha256sum refuses an empty list.
    Stream<String> headers =
        texts.entrySet().stream()
            .map(
                each ->
                    ContentHash.ofBytes(each.getValue().getBytes(StandardCharsets.ISO_8859_1))
                        + "  "
                        + folder.resolve(each.getKey()));
    return (watched.isEmpty() ? headers : originals).collect(Collectors.joining("\n", "", "\n"));
  }
}
