package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses and measures the files of one language. Both methods get the prepared working copy, which
 * they leave unchanged, and an empty scratch folder. They throw only if the working copy is not
 * prepared; a failure of Farkas is a low score.
 */
@NullMarked
interface Measure {
  /** Returns the files that the fixed rule selects. Farkas takes no part in this. */
  List<String> choose(CodeBase base, Path project, Path scratch) throws IOException;

  Score measure(CodeBase base, Path project, Path scratch) throws IOException;
}
