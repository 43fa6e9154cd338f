package org.farkas.upgrade;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * One conversion of an output folder.
 *
 * <p>A step decides by the contents of the files, because a folder can hold those of several
 * releases: Git changes the committed files and leaves the results, and a clone has no results.
 *
 * <p>A step may be interrupted after any write, and then runs again. So it writes a new file before
 * it deletes the old one, and changes last whatever {@link #isNeeded} looks at.
 */
@NullMarked
public interface Step {
  /** Whether the folder holds something that this step converts. It changes no file. */
  boolean isNeeded(Path out);

  /**
   * Whether this step converts a folder as a part of the output folder above it. A command that
   * names such a folder gets an output folder that holds nothing else.
   */
  default boolean convertsAsSubfolder(Path folder) {
    return false;
  }

  /** Refuses a folder that this step cannot convert. It is called before any step has written. */
  default void requireConvertible(Path out) {}

  /** Converts the folder after all earlier steps. It writes no file outside the folder. */
  void convert(OldFolder folder);
}
