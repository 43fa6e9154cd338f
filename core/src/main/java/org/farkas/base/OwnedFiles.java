package org.farkas.base;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes and deletes files in a folder that the user can see, under one rule: Farkas overwrites and
 * deletes only files that it wrote. No option lifts this rule.
 *
 * <p>Before Farkas writes a file, it adds the path to the folder's {@link #RECORD}, so an
 * interrupted run leaves no unknown file. The record is never committed. Committed files are
 * therefore known by other {@link Evidence}. A symbolic link always belongs to the user. Paths are
 * relative to the folder. All methods are safe for several threads.
 */
@NullMarked
public final class OwnedFiles {
  /** Lists the files below its folder that Farkas wrote, one on each line. */
  public static final String RECORD = ".farkas-files";

  private static final String PRIVATE_PREFIX = ".farkas-";
  private static final Set<Path> TEMPORARY_FOLDERS = ConcurrentHashMap.newKeySet();

  /** Several instances can share a record and a partial file. */
  private static final Object LOCK = new Object();

  /** What shows that Farkas wrote a file which is in no record. */
  public interface Evidence {
    Evidence NONE = _ -> false;

    /** Whether any file at this path is from Farkas. Such a file need not be recorded. */
    boolean reserves(String path);

    /**
     * Whether the existing file looks like the one that Farkas writes at this path. Under another
     * name it could be the user's copy, so this never allows {@link #deleteBelow} to delete it.
     */
    default boolean recognises(String path) {
      return false;
    }
  }

  private final Path folder;
  private final Evidence evidence;
  private final boolean keepsRecord;

  private OwnedFiles(Path folder, Evidence evidence, boolean keepsRecord) {
    this.folder = folder;
    this.evidence = evidence;
    this.keepsRecord = keepsRecord;
  }

  public static OwnedFiles in(Path folder, Evidence evidence) {
    return new OwnedFiles(folder, evidence, true);
  }

  /** For a folder that must get no record, because Git or a build would take it up. */
  public static OwnedFiles withoutRecord(Path folder, Evidence evidence) {
    return new OwnedFiles(folder, evidence, false);
  }

  /** Declares that Farkas has created a folder for itself, and owns all that it holds. */
  public static void addTemporaryFolder(Path folder) {
    TEMPORARY_FOLDERS.add(ProjectFiles.real(folder));
  }

  public static void removeTemporaryFolder(Path folder) {
    TEMPORARY_FOLDERS.remove(ProjectFiles.real(folder));
  }

  /** Whether an entry lies in a temporary folder, and not merely below a link in one. */
  public static boolean isTemporary(Path entry) {
    return Stream.iterate(located(entry), Objects::nonNull, Path::getParent)
        .anyMatch(TEMPORARY_FOLDERS::contains);
  }

  /**
   * Writes a file whose present contents the caller has read, and has either kept in the new ones
   * or identified as those of Farkas.
   *
   * @throws DiagnosticException if it is a link
   */
  public static void rewrite(Path file, byte[] content) throws IOException {
    identified(file).write(String.valueOf(file.getFileName()), content);
  }

  /** Deletes a file that the caller has identified as one of Farkas, unless it is a link. */
  public static void remove(Path file) throws IOException {
    identified(file).delete(String.valueOf(file.getFileName()));
  }

  private static OwnedFiles identified(Path file) {
    return withoutRecord(file.resolveSibling(""), _ -> true);
  }

  /** Deletes a folder if it holds nothing. */
  public static void deleteIfEmpty(Path folder) throws IOException {
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
        && Files.isReadable(folder)
        && ProjectFiles.entries(folder).isEmpty()) {
      Files.delete(folder);
    }
  }

  /** Whether a path is free, or holds a file of Farkas. */
  public boolean mayWrite(String path) {
    synchronized (LOCK) {
      return new Records().mayWrite(path);
    }
  }

  /**
   * Checks a path before any work is done for it.
   *
   * @throws DiagnosticException if it holds a file of the user
   */
  public void requireWritable(String path) {
    if (!mayWrite(path)) {
      throw foreign(path);
    }
  }

  /** Writes a file, unless it has these contents already. It appears complete or not at all. */
  public void write(String path, byte[] content) throws IOException {
    write(new TreeMap<>(Map.of(path, content)));
  }

  /**
   * Writes files in their order.
   *
   * @throws DiagnosticException if a file of the user is in the way; nothing is written then
   */
  public void write(SequencedMap<String, byte[]> files) throws IOException {
    synchronized (LOCK) {
      List<String> changed = new ArrayList<>();
      for (Map.Entry<String, byte[]> each : files.entrySet()) {
        if (!holds(each.getKey(), each.getValue())) {
          changed.add(each.getKey());
        }
      }
      announce(changed);
      for (String path : changed) {
        writeAtomically(folder.resolve(path), Objects.requireNonNull(files.get(path)));
      }
    }
  }

  /** Whether a file exists with these contents. */
  public boolean holds(String path, byte[] content) throws IOException {
    Path file = folder.resolve(path);
    return Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), content);
  }

  /**
   * Returns the place of a file that the caller or a tool writes piece by piece.
   *
   * @throws DiagnosticException if a file of the user is in the way
   */
  public Path reserve(String path) throws IOException {
    synchronized (LOCK) {
      announce(List.of(path));
      Files.createDirectories(folder.resolve(path).resolveSibling(""));
      return folder.resolve(path);
    }
  }

  /** Records files that a committed record of Farkas names as its own. */
  public void claim(Collection<String> paths) throws IOException {
    synchronized (LOCK) {
      Records records = new Records();
      records.update(paths.stream().filter(it -> !records.mayWrite(it)).toList(), List.of());
    }
  }

  /** Records files that the caller has identified as those of Farkas. */
  public void adopt(List<String> paths) throws IOException {
    synchronized (LOCK) {
      new Records().update(paths, List.of());
    }
  }

  /** Deletes a file if it is from Farkas. */
  public void delete(String path) throws IOException {
    synchronized (LOCK) {
      Records records = new Records();
      if (exists(path) && records.mayWrite(path)) {
        Files.delete(folder.resolve(path));
        records.update(List.of(), List.of(path));
      }
    }
  }

  /**
   * Deletes the files of Farkas below a subfolder, and the empty folders. It follows no link.
   *
   * @param kept tests the names of the subfolder's own entries
   */
  public void deleteBelow(String subfolder, Predicate<String> kept) throws IOException {
    synchronized (LOCK) {
      Records records = new Records();
      Path top = folder.resolve(subfolder);
      List<Path> entries =
          entriesBelow(top).stream()
              .filter(it -> !kept.test(top.relativize(it).getName(0).toString()))
              .toList();
      // Some of these files are the evidence for others, so all are judged first.
      List<String> own = files(entries).filter(records::owns).toList();
      for (String path : own.reversed()) {
        Files.delete(folder.resolve(path));
      }
      if (!own.contains(RECORD)) {
        records.update(List.of(), own);
      }
      for (Path each : entries.reversed()) {
        deleteIfEmpty(each);
      }
    }
  }

  /** Renames a subfolder if the new name is free, and it holds only files of Farkas. */
  public void rename(String from, String to) throws IOException {
    synchronized (LOCK) {
      Records records = new Records();
      List<String> files = files(entriesBelow(folder.resolve(from))).toList();
      if (!exists(to) && !files.isEmpty() && files.stream().allMatch(records::owns)) {
        announce(files.stream().map(it -> to + it.substring(from.length())).toList());
        Files.move(folder.resolve(from), folder.resolve(to));
        new Records().update(List.of(), files);
      }
    }
  }

  /** The user's files below a subfolder, which may itself be a link. */
  public List<String> foreignBelow(String subfolder) {
    synchronized (LOCK) {
      Records records = new Records();
      return ProjectFiles.entries(folder.resolve(subfolder)).stream()
          .flatMap(it -> Stream.concat(files(List.of(it)), files(entriesBelow(it))))
          .filter(it -> !records.mayWrite(it))
          .toList();
    }
  }

  private Stream<String> files(List<Path> entries) {
    return entries.stream()
        .filter(it -> !Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS))
        .map(it -> folder.relativize(it).toString());
  }

  /** Each folder comes before its entries. */
  private static List<Path> entriesBelow(Path top) {
    List<Path> all = new ArrayList<>();
    if (Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
      for (Path each : ProjectFiles.entries(top)) {
        all.add(each);
        all.addAll(entriesBelow(each));
      }
    }
    return all;
  }

  private void announce(List<String> paths) throws IOException {
    Records records = new Records();
    for (String path : paths) {
      if (!records.mayWrite(path)) {
        throw foreign(path);
      }
    }
    records.update(paths.stream().filter(it -> !needsNoRecord(it)).toList(), List.of());
  }

  private boolean needsNoRecord(String path) {
    Path file = folder.resolve(path);
    return String.valueOf(file.getFileName()).startsWith(PRIVATE_PREFIX)
        || isTemporary(file)
        || evidence.reserves(path);
  }

  private boolean exists(String path) {
    return Files.exists(folder.resolve(path), LinkOption.NOFOLLOW_LINKS);
  }

  private DiagnosticException foreign(String path) {
    return DiagnosticException.user(
        "output-foreign",
        folder.resolve(path) + " is in the way, and Farkas did not write it",
        "move it, or choose another folder for the output");
  }

  /** The place of an entry, after the links in the folders above it. */
  private static Path located(Path entry) {
    Path absolute = entry.toAbsolutePath();
    return ProjectFiles.real(absolute.resolveSibling(""))
        .resolve(String.valueOf(absolute.getFileName()))
        .normalize();
  }

  private static void writeAtomically(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
    // A temporary file of the platform could only be read by its owner.
    Path part = file.resolveSibling(PRIVATE_PREFIX + ProcessHandle.current().pid() + ".part");
    try {
      Files.write(part, content);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** The records of the folder and its subfolders, each read once for one operation. */
  private final class Records {
    private final Map<Path, Set<String>> byFolder = new HashMap<>();

    boolean mayWrite(String path) {
      return !exists(path) || owns(path) || (isPlainFile(path) && evidence.recognises(path));
    }

    boolean owns(String path) {
      return isTemporary(folder.resolve(path))
          || (isPlainFile(path) && (needsNoRecord(path) || isRecorded(path)));
    }

    /** A stored path may come from a damaged file, and must not lead out of the folder. */
    private boolean isPlainFile(String path) {
      Path relative = Path.of(path).normalize();
      return !relative.isAbsolute()
          && !relative.startsWith("..")
          && Files.isRegularFile(folder.resolve(path), LinkOption.NOFOLLOW_LINKS);
    }

    private boolean isRecorded(String path) {
      return Stream.concat(
              Stream.of(folder),
              Stream.iterate(Path.of(path).getParent(), Objects::nonNull, Path::getParent)
                  .map(folder::resolve))
          .anyMatch(each -> lines(each).contains(line(each, path)));
    }

    /** It names the real place, so a link that later replaces a subfolder gains nothing. */
    private String line(Path holder, String path) {
      return ProjectFiles.real(holder)
          .relativize(located(folder.resolve(path)))
          .toString()
          .replaceAll("[\r\n]", "?");
    }

    private Set<String> lines(Path holder) {
      return byFolder.computeIfAbsent(
          holder,
          _ ->
              ProjectFiles.text(holder.resolve(RECORD), StandardCharsets.UTF_8)
                  .lines()
                  .collect(Collectors.toSet()));
    }

    void update(List<String> added, List<String> removed) throws IOException {
      if (!keepsRecord || (added.isEmpty() && removed.isEmpty())) {
        return;
      }
      Set<String> all = new TreeSet<>(lines(folder));
      added.forEach(it -> all.add(line(folder, it)));
      removed.forEach(it -> all.remove(line(folder, it)));
      if (!all.equals(lines(folder))) {
        String text = all.stream().map(it -> it + "\n").collect(Collectors.joining());
        writeAtomically(folder.resolve(RECORD), text.getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
