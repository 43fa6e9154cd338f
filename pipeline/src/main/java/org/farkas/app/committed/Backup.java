package org.farkas.app.committed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** The contents of some files before they are changed. */
@NullMarked
public final class Backup {
  private final Map<Path, Optional<byte[]>> contents = new LinkedHashMap<>();

  /** The folders that do not exist yet, each before its parent. */
  private final SortedSet<Path> folders = new TreeSet<>(Comparator.reverseOrder());

  public Backup(List<Path> files) {
    for (Path file : files) {
      try {
        contents.put(
            file,
            Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty());
      } catch (IOException _) {
        throw DiagnosticException.user("file-unreadable", "can't read " + file, "");
      }
      for (Path each = file.getParent();
          each != null && !Files.exists(each);
          each = each.getParent()) {
        folders.add(each);
      }
    }
  }

  /** Also removes the new folders that hold nothing but Git attributes now. */
  public void restore() {
    try {
      for (Map.Entry<Path, Optional<byte[]>> each : contents.entrySet()) {
        if (each.getValue().isPresent()) {
          OwnedFiles.rewrite(each.getKey(), each.getValue().get());
        } else {
          OwnedFiles.remove(each.getKey());
        }
      }
      for (Path folder : folders) {
        Path attributes = folder.resolve(CommittedFolder.ATTRIBUTES.path());
        if (Files.isDirectory(folder)
            && ProjectFiles.entries(folder).stream().allMatch(attributes::equals)) {
          OwnedFiles.remove(attributes);
          OwnedFiles.deleteIfEmpty(folder);
        }
      }
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "output-not-writable",
          "cannot restore " + e.getMessage(),
          "restore the test folder from version control");
    }
  }
}
