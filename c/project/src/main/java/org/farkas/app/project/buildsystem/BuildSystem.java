package org.farkas.app.project.buildsystem;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** One way to build the project in a folder. */
@NullMarked
interface BuildSystem {
  /** The options that choose it. */
  String option();

  /** Runs it. If it fails, the description has a problem. */
  BuildDescription describe(BuildWorkspace workspace) throws IOException;
}
