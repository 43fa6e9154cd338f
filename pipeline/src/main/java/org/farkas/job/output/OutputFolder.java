package org.farkas.job.output;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.OwnedFiles;

/**
 * A folder of results. {@link OwnedFiles} keeps the user's files in it safe. In addition, a file in
 * its manifest that was changed since Farkas wrote it is not overwritten or deleted unless that is
 * forced. Each file appears complete or not at all.
 *
 * @param unit what the results are about, as seen from the folder: {@code
 *     ../../src/pump.c:pump_step}
 * @param force whether edited files of Farkas are overwritten
 */
public record OutputFolder(Path folder, String unit, boolean force) {
  public Path path() {
    return folder;
  }

  private OwnedFiles files() {
    return OwnedFiles.in(folder, new OutputLayout(folder));
  }

  /**
   * Makes sure that a project run can take the folder. The run reserves some subfolders, and tells
   * Git to ignore them, so at first they must hold nothing of the user's.
   *
   * @throws DiagnosticException if one does
   */
  public void requireFitForProject() {
    files().requireWritable("project.json");
    if (new OutputLayout(folder).isOfProject()) {
      return;
    }
    OutputLayout.PROJECT_FOLDERS.stream()
        .filter(name -> !new OutputLayout(folder.resolve(name)).isOfUnitOrReport())
        .flatMap(name -> files().foreignBelow(name).stream())
        .filter(path -> !path.contains("/."))
        .findFirst()
        .ifPresent(
            path -> {
              throw DiagnosticException.user(
                  "output-foreign",
                  "Farkas needs the folder %s for itself, but did not write %s"
                      .formatted(folder.resolve(Path.of(path).getName(0)), folder.resolve(path)),
                  "give --out a new or empty folder, such as " + folder.resolve("farkas"));
            });
  }

  /**
   * Makes sure, before any work is done, that the results can be written.
   *
   * @throws DiagnosticException USER if it would lose edits, RESOURCES if it can't be written
   */
  public void check() {
    try {
      Files.createDirectories(folder);
      OwnedFiles.remove(Files.createTempFile(folder, ".farkas", ".part"));
    } catch (IOException | InvalidPathException e) {
      throw notWritable(e);
    }
    Manifest manifest = manifest();
    if (force || manifest.unit().isEmpty()) {
      return;
    }
    for (String path : manifest.paths()) {
      requireUnedited(path, manifest);
    }
  }

  /**
   * Writes all files of a run, and removes those of the run before that are not among them.
   *
   * @return their paths, in order
   */
  public List<Path> write(List<OutputFile> files) {
    Manifest before = manifest();
    before.paths().forEach(path -> requireUnedited(path, before));
    update(files);
    SequencedMap<String, byte[]> contents = contents(files);
    before.paths().stream().filter(path -> !contents.containsKey(path)).forEach(this::delete);
    store(OutputFile.text(Manifest.FILE_NAME, Manifest.of(unit, contents).write(), false));
    return files.stream().map(file -> folder.resolve(file.path())).toList();
  }

  /** Writes some files, and keeps the others of the run before. */
  public void update(List<OutputFile> files) {
    Manifest before = manifest();
    files.forEach(file -> requireReplaceable(file, before));
    String both = before.with(Manifest.of(unit, contents(files))).write();
    store(OutputFile.text(Manifest.FILE_NAME, both, false));
    store(files);
  }

  private static SequencedMap<String, byte[]> contents(List<OutputFile> files) {
    SequencedMap<String, byte[]> contents = new LinkedHashMap<>();
    files.forEach(file -> contents.put(file.path(), file.content()));
    return contents;
  }

  Manifest manifest() {
    Path file = folder.resolve(Manifest.FILE_NAME);
    try {
      return Files.exists(file)
          ? Manifest.read(Files.readString(file, StandardCharsets.UTF_8))
          : Manifest.EMPTY;
    } catch (IOException e) {
      throw notWritable(e);
    }
  }

  /** Fails if writing a file would lose one of the user, or an edit. */
  void requireReplaceable(OutputFile file, Manifest manifest) {
    change(
        files -> {
          if (!files.holds(file.path(), file.content())) {
            files.requireWritable(file.path());
            requireUnedited(file.path(), manifest);
          }
        });
  }

  private void requireUnedited(String path, Manifest manifest) {
    if (isEdited(path, manifest)) {
      throw DiagnosticException.user(
          "output-edited",
          folder.resolve(path) + " was edited since Farkas wrote it, and would be overwritten",
          "move it, choose another folder with --out, or use --force to overwrite it");
    }
  }

  boolean isEdited(String path, Manifest manifest) {
    return !force && differs(path, manifest);
  }

  private boolean differs(String path, Manifest manifest) {
    Path file = folder.resolve(path);
    try {
      return Files.exists(file, LinkOption.NOFOLLOW_LINKS)
          && !(Files.isRegularFile(file) && manifest.wrote(path, Files.readAllBytes(file)));
    } catch (IOException e) {
      throw notWritable(e);
    }
  }

  /** Whether a path is free, or holds a file of Farkas. */
  public boolean mayWrite(String path) {
    return files().mayWrite(path);
  }

  /**
   * Writes a file that Farkas alone maintains, unless it has these contents already.
   *
   * @throws DiagnosticException if a file of the user is in the way
   */
  public void store(OutputFile file) {
    store(List.of(file));
  }

  /** The same for several files, in their order. */
  public void store(List<OutputFile> all) {
    change(files -> files.write(contents(all)));
  }

  /** Returns the place of a file that is written piece by piece; see {@link OwnedFiles#reserve}. */
  public Path reserve(String path) {
    change(files -> files.reserve(path));
    return folder.resolve(path);
  }

  /** Says that a committed record names these files as those of Farkas. */
  public void claim(List<String> paths) {
    change(files -> files.claim(paths));
  }

  /** Deletes a file if it is from Farkas. */
  public void delete(String path) {
    change(files -> files.delete(path));
  }

  /** Deletes the files of Farkas in a subfolder, except in the entries with these names. */
  public void retain(String subfolder, Set<String> names) {
    change(files -> files.deleteBelow(subfolder, names::contains));
  }

  /** Deletes the files of Farkas in a subfolder, and then the subfolder if it is empty. */
  public void deleteFolder(String subfolder) {
    retain(subfolder, Set.of());
    change(_ -> OwnedFiles.deleteIfEmpty(folder.resolve(subfolder)));
  }

  /** Renames a subfolder if the new name is free, and it holds only files of Farkas. */
  public void rename(String from, String to) {
    change(files -> files.rename(from, to));
  }

  private interface Change {
    void apply(OwnedFiles files) throws IOException;
  }

  private void change(Change change) {
    try {
      change.apply(files());
    } catch (IOException e) {
      throw notWritable(e);
    }
  }

  /** The error for a failed change of this folder. */
  public DiagnosticException notWritable(Exception cause) {
    if (FullDisk.caused(cause, folder)) {
      return FullDisk.failure(
          folder, "free some disk space, or choose another folder with --out", cause);
    }
    String reason =
        switch (cause) {
          case NotDirectoryException _ -> "a part of the path is not a folder";
          case NoSuchFileException e -> e.getFile() + " can't be created there";
          case FileSystemException e when e.getReason() != null -> e.getReason();
          case FileSystemException e ->
              e.getClass().getSimpleName().equals("AccessDeniedException")
                  ? "permission denied"
                  : "a file is in the way: " + e.getFile();
          default -> String.valueOf(cause.getMessage());
        };
    return new DiagnosticException(
        Diagnostic.of(
            Category.RESOURCES,
            "output-not-writable",
            "can't write results into %s: %s".formatted(folder, reason),
            "use --out to choose a writable folder with enough free space"),
        cause);
  }
}
