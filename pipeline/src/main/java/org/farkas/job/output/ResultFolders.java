package org.farkas.job.output;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** Finds stored results in an output folder. */
@NullMarked
public final class ResultFolders {
  /** Holds a folder for each module of a C project, and in that a folder for each function. */
  public static final String MODULES = "modules";

  /** A project's output holds {@code modules/MODULE/FUNCTION}. */
  private static final int MAX_DEPTH = 3;

  private ResultFolders() {}

  /** The subfolders of a folder in the order of their names; none if it cannot be read. */
  public static List<Path> in(Path folder) {
    return ProjectFiles.subfolders(folder);
  }

  /** The folder itself and the folders below it that hold an entry of this name. */
  public static List<Path> holding(Path folder, String entry) {
    List<Path> found = new ArrayList<>();
    collect(folder, entry, MAX_DEPTH, found);
    return found;
  }

  private static void collect(Path folder, String entry, int depth, List<Path> found) {
    if (Files.exists(folder.resolve(entry))) {
      found.add(folder);
    } else if (depth > 0) {
      in(folder).forEach(each -> collect(each, entry, depth - 1, found));
    }
  }
}
