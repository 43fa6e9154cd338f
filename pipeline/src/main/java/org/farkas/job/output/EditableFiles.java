package org.farkas.job.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.farkas.base.Category;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * The files of a project's output that users may edit. Each is guarded by itself: an edited file is
 * neither overwritten nor deleted, and does not stop the others. Safe for several threads.
 */
@NullMarked
public final class EditableFiles {

  private final OutputFolder folder;
  private final SortedMap<String, SortedSet<String>> hashes;

  /**
   * Reads the manifest of a project's output folder.
   *
   * @param force whether edited files are overwritten
   */
  public EditableFiles(Path out, boolean force) {
    this.folder = new OutputFolder(out, Manifest.PROJECT, force);
    this.hashes = new TreeMap<>(folder.manifest().hashes());
  }

  /**
   * Writes files. An edited one is left alone if Farkas has nothing new for it.
   *
   * @return an error for each file that was not written, because it was edited or is the user's
   * @throws DiagnosticException if the folder cannot be written
   */
  public synchronized List<DiagnosticException> write(List<OutputFile> files) {
    List<OutputFile> due = new ArrayList<>();
    List<DiagnosticException> refusals = new ArrayList<>();
    for (OutputFile file : files) {
      try {
        if (announce(file)) {
          due.add(file);
        }
      } catch (DiagnosticException e) {
        if (e.diagnostic().category() != Category.USER) {
          throw e;
        }
        refusals.add(e);
      }
    }
    if (!due.isEmpty()) {
      // The manifest knows both versions meanwhile, so an interrupted run leaves no seeming edit.
      storeManifest();
      replace(due);
    }
    return refusals;
  }

  /** The same for one file, but throws its error. */
  public synchronized void write(OutputFile file) {
    List<DiagnosticException> refusals = write(List.of(file));
    if (!refusals.isEmpty()) {
      throw refusals.getFirst();
    }
  }

  /** Notes the coming contents of a file, and returns whether it must be written. */
  private boolean announce(OutputFile file) {
    String hash = ContentHash.ofBytes(file.content());
    SortedSet<String> known = new TreeSet<>(hashes.getOrDefault(file.path(), new TreeSet<>()));
    if (isEdited(file.path()) && known.contains(hash)) {
      return false;
    }
    // A file that already has the new contents loses nothing.
    known.add(hash);
    Map<String, SortedSet<String>> both = Map.of(file.path(), known);
    folder.requireReplaceable(file, new Manifest(Manifest.PROJECT, new TreeMap<>(both)));
    hashes.putAll(both);
    return true;
  }

  /**
   * Says what an earlier run has written, of which a fresh clone has no manifest.
   *
   * @param file an edited one is then left alone as long as Farkas would write the same
   */
  public synchronized void expect(OutputFile file) {
    SortedSet<String> known = new TreeSet<>(hashes.getOrDefault(file.path(), new TreeSet<>()));
    known.add(ContentHash.ofBytes(file.content()));
    hashes.put(file.path(), known);
  }

  /** Whether an earlier run in this checkout has written a file. */
  public synchronized boolean knows(String path) {
    return hashes.containsKey(path);
  }

  /** Writes a file into which all edits were merged. */
  public synchronized void replace(OutputFile file) {
    replace(List.of(file));
  }

  private void replace(List<OutputFile> files) {
    folder.store(files);
    for (OutputFile file : files) {
      hashes.put(file.path(), new TreeSet<>(Set.of(ContentHash.ofBytes(file.content()))));
    }
    storeManifest();
  }

  /** Takes a file as it is. */
  public synchronized void adopt(String path) {
    String hash = ContentHash.ofFile(folder.path().resolve(path));
    if (!hash.isEmpty()) {
      hashes.put(path, new TreeSet<>(Set.of(hash)));
      storeManifest();
    }
  }

  /** Deletes a file that is no longer needed, unless it was edited. */
  public synchronized void delete(String path) {
    if (hashes.containsKey(path) && path.matches("tests/[^/]+") && !isEdited(path)) {
      discard(path);
    }
  }

  /** Says that a committed record names these files, which may have lost their signature. */
  public synchronized void claim(List<String> paths) {
    folder.claim(paths);
  }

  /** Deletes a file of Farkas, even if it was edited. */
  public synchronized void discard(String path) {
    folder.delete(path);
    hashes.remove(path);
    storeManifest();
  }

  /** Whether a file exists, and writing it again as before would not change it. */
  public synchronized boolean isCurrent(String path) {
    try {
      Path file = folder.path().resolve(path);
      return Files.isRegularFile(file)
          && (manifest().wrote(path, Files.readAllBytes(file)) || isEdited(path));
    } catch (IOException _) {
      return false;
    }
  }

  /** Whether a file holds edits that must not be overwritten. */
  public synchronized boolean isEdited(String path) {
    return folder.isEdited(path, manifest());
  }

  private Manifest manifest() {
    return new Manifest(Manifest.PROJECT, hashes);
  }

  private void storeManifest() {
    folder.store(OutputFile.text(Manifest.FILE_NAME, manifest().write(), false));
  }
}
