package org.farkas.upgrade;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.OutputLock;
import org.farkas.job.output.ResultFolders;
import org.jspecify.annotations.NullMarked;

/** A temporary copy of an output folder. It lies beside that, so relative paths hold in both. */
@NullMarked
final class FolderCopy implements AutoCloseable {
  static final String REPORT = "report/";

  /** What a user asks {@code report} and {@code run} to write. */
  private static final Pattern REPORTS = Pattern.compile("(report|runs)/(?!\\.farkas-files$).+");

  /** The other results, which Git ignores in a folder that has stored options. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "project\\.json|\\.farkas-run\\.json|(modules|existing)/.+|[^/]+/(certificates/.+"
              + "|(\\.farkas-manifest|module|outline|result|subject)\\.json"
              + "|\\.farkas-installed\\.java)");

  private final Path out;
  private final String subfolder;
  private final ScratchFolder scratch;

  /**
   * Makes the copy.
   *
   * @param asSubfolder whether the copy stands for the folder above, and holds only this one
   */
  FolderCopy(Path out, boolean asSubfolder) {
    Path real = ProjectFiles.real(out);
    this.out = out;
    this.subfolder = asSubfolder ? String.valueOf(real.getFileName()) : "";
    this.scratch = ScratchFolder.createIn(real.resolve(asSubfolder ? "../.." : "..").normalize());
    try {
      OutputLock.holding(out, this::fill);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  Path path() {
    return scratch.path();
  }

  private Path fill() {
    ProjectFiles.walk(
        out,
        it -> !it.equals(out.resolve("tests/obj")) && !it.equals(out.resolve("tests/build")),
        this::copy,
        FileVisitOption.FOLLOW_LINKS);
    return path();
  }

  private void copy(Path file) {
    String name = out.relativize(file).toString();
    Path copy = path().resolve(REPORTS.matcher(name).matches() ? "" : subfolder).resolve(name);
    try {
      if (Files.isRegularFile(file) && Files.notExists(copy)) {
        Files.createDirectories(copy.resolveSibling(""));
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
    } catch (IOException e) {
      throw new OutputFolder(path(), "", true).notWritable(e);
    }
  }

  /** Runs a command on the copy. If it writes results, they replace those of the original. */
  <T> T returningResults(Supplier<T> command) {
    Map<String, String> before = results(path());
    T result = command.get();
    Map<String, String> after = results(path());
    return after.equals(before)
        ? result
        : OutputLock.holding(out, () -> replace(before.keySet(), after, result));
  }

  /** What only the conversion has removed stays, because the original may still need it. */
  private <T> T replace(Set<String> converted, Map<String, String> results, T result) {
    new UnrecordedFiles(out.resolve(REPORT)).record();
    Map<String, String> old = results(out);
    results.forEach(
        (name, hash) -> {
          if (!hash.equals(old.get(name))) {
            owner(name).store(new OutputFile(inOwner(name), bytes(name), false));
          }
        });
    old.keySet().stream()
        .filter(name -> !results.containsKey(name))
        .filter(name -> converted.contains(name) || name.startsWith(ResultFolders.MODULES + "/"))
        .forEach(name -> owner(name).delete(inOwner(name)));
    return result;
  }

  /** A report has a record of its own files. */
  private OutputFolder owner(String name) {
    return new OutputFolder(name.startsWith(REPORT) ? out.resolve(REPORT) : out, "", true);
  }

  private static String inOwner(String name) {
    return name.startsWith(REPORT) ? name.substring(REPORT.length()) : name;
  }

  private byte[] bytes(String name) {
    try {
      return Files.readAllBytes(path().resolve(name));
    } catch (IOException e) {
      throw owner(name).notWritable(e);
    }
  }

  /** By their paths, the hashes of the files that a command may return. */
  private Map<String, String> results(Path folder) {
    boolean ignoresResults = new CommittedFolder(out).exists();
    Map<String, String> hashes = new TreeMap<>();
    ProjectFiles.walk(
        folder,
        _ -> true,
        file -> {
          String name = folder.relativize(file).toString();
          if (Files.isRegularFile(file)
              && (REPORTS.matcher(name).matches()
                  || (ignoresResults && IGNORED.matcher(name).matches()))) {
            hashes.put(name, ContentHash.ofFile(file));
          }
        },
        FileVisitOption.FOLLOW_LINKS);
    return hashes;
  }

  @Override
  public void close() {
    scratch.close();
  }
}
