package org.farkas.base;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * A pass of a source file through a compiler's front end. Runs of the preprocessor alone are none,
 * and neither is compiling generated code that has no text of the file. Thread-safe.
 */
@NullMarked
public enum FrontEndPass {
  CHECK,
  PARSE,
  HEADER,
  BITCODE,
  MUTANTS,
  TRIAL,
  /** A plain compilation that tells other files what this one defines. */
  CALLEE,
  /** The build's compiler lists the functions that it emits. */
  LISTING,
  /** With the marks and sanitizers of the library search. */
  LIBRARY,
  LIBRARY_MUTANTS,
  /** The unchanged file, for the trials of a library suite. */
  LIBRARY_PLAIN,
  /** With the recorder of the states that library tests reach. */
  LIBRARY_STATES;

  private static final Map<Path, Path> FILES_BY_SCRATCH = new HashMap<>();
  private static final Map<Path, Map<FrontEndPass, Integer>> COUNTS = new HashMap<>();

  /** Says that all passes in a scratch folder, or below it, are those of a file. */
  public static synchronized void assign(Path scratch, Path file) {
    FILES_BY_SCRATCH.put(scratch, file.toAbsolutePath().normalize());
  }

  /** Counts a pass that starts now, and works in this folder. */
  public void count(Path scratch) {
    synchronized (FrontEndPass.class) {
      for (Path folder = scratch; folder != null; folder = folder.getParent()) {
        Path file = FILES_BY_SCRATCH.get(folder);
        if (file != null) {
          countFor(file);
          return;
        }
      }
    }
  }

  /** Counts a pass of this file that starts now. */
  public void countFor(Path file) {
    synchronized (FrontEndPass.class) {
      COUNTS
          .computeIfAbsent(
              file.toAbsolutePath().normalize(), _ -> new EnumMap<>(FrontEndPass.class))
          .merge(this, 1, Integer::sum);
    }
  }

  /** The passes of this process so far, by the absolute path of the file. */
  public static synchronized Map<Path, Map<FrontEndPass, Integer>> counts() {
    Map<Path, Map<FrontEndPass, Integer>> copy = new TreeMap<>();
    COUNTS.forEach((file, passes) -> copy.put(file, new EnumMap<>(passes)));
    return copy;
  }
}
