package org.farkas.app;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FullDisk;
import org.farkas.base.OwnedFiles;

/**
 * A folder for files that nobody needs later; deleted when closed. Its process holds a lock in it,
 * which the kernel releases even after SIGKILL. So the next run can tell an abandoned folder from
 * one in use, also across containers that share the parent, and deletes it.
 */
public final class ScratchFolder implements AutoCloseable {
  private static final String ELSEWHERE =
      "set TMPDIR and FARKAS_JAVA_OPTS=-Djava.io.tmpdir=... to a writable folder";

  private static final String PREFIX = "farkas";
  private static final String LOCK = "farkas.lock";

  /** This process must not probe its own locks: closing any channel of a file releases them. */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final FileChannel lock;

  private ScratchFolder(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  public static ScratchFolder create() {
    return createIn(Path.of(System.getProperty("java.io.tmpdir")));
  }

  public static synchronized ScratchFolder createIn(Path parent) {
    try {
      Path path = Files.createTempDirectory(parent, PREFIX);
      OPEN.add(path);
      OwnedFiles.addTemporaryFolder(path);
      ScratchFolder folder = new ScratchFolder(path, lock(path));
      deleteAbandoned(parent, Files.getOwner(path));
      return folder;
    } catch (IOException e) {
      if (FullDisk.caused(e, parent)) {
        throw FullDisk.failure(parent, ELSEWHERE, e);
      }
      throw new DiagnosticException(
          Diagnostic.of(
              Category.RESOURCES,
              "scratch-not-writable",
              "can't make a folder for temporary files: " + e.getMessage(),
              ELSEWHERE),
          e);
    }
  }

  public static boolean hasNameOfOne(Path folder) {
    return String.valueOf(folder.getFileName()).matches(PREFIX + "\\d+");
  }

  public Path path() {
    return path;
  }

  /** The file gets its name only when it is locked, so that no other run can lock it first. */
  private static FileChannel lock(Path folder) throws IOException {
    Path unnamed = folder.resolve(LOCK + ".new");
    FileChannel channel =
        FileChannel.open(unnamed, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        Files.move(unnamed, folder.resolve(LOCK));
      }
    } catch (IOException _) {
      return channel; // a file system without locks: no other run will delete the folder
    }
    return channel;
  }

  private static void deleteAbandoned(Path parent, UserPrincipal user) {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, PREFIX + "[0-9]*")) {
      for (Path folder : folders) {
        if (!OPEN.contains(folder) && isAbandoned(folder, user)) {
          delete(folder);
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      return; // a later run tries again
    }
  }

  private static boolean isAbandoned(Path folder, UserPrincipal user) {
    try {
      if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
          || !Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(user)) {
        return false;
      }
      try (FileChannel channel = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
        return channel.tryLock() != null;
      }
    } catch (IOException | OverlappingFileLockException _) {
      return false; // without a lock file, the folder is not known to be ours
    }
  }

  @Override
  public void close() {
    OwnedFiles.removeTemporaryFolder(path);
    delete(path);
    try {
      lock.close();
    } catch (IOException _) {
      // the lock ends with the process
    }
    OPEN.remove(path);
  }

  private static void delete(Path folder) {
    try {
      Files.walkFileTree(folder, new Deletion());
    } catch (IOException _) {
      return; // temporary files that can't be deleted harm nobody
    }
  }

  /** Deletes the lock file last, so that the next run can finish an interrupted deletion. */
  private static final class Deletion extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      if (!file.endsWith(LOCK)) {
        Files.deleteIfExists(file);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, IOException failure) throws IOException {
      Files.deleteIfExists(folder.resolve(LOCK));
      Files.deleteIfExists(folder);
      return FileVisitResult.CONTINUE;
    }
  }
}
