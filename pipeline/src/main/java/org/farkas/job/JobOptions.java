package org.farkas.job;

import java.nio.file.Path;
import org.farkas.base.ProjectFiles;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Scope;
import org.jspecify.annotations.NullMarked;

/** The options of {@code generate} that mean the same in every language. */
@NullMarked
public interface JobOptions {
  /** The source file as the user named it. */
  Path file();

  /**
   * Tells this source from others in a unit's output folder. It does not depend on the checkout.
   */
  default String origin(Path folder) {
    return ProjectFiles.real(folder).relativize(ProjectFiles.real(file())).toString();
  }

  Scope scope();

  Criterion criterion();

  Work work();

  /** The folder in which each unit gets a folder of its name. */
  Path out();

  /** Whether files that the user edited may be overwritten. */
  boolean force();

  /** Whether the run generates nothing, and so leaves the suite in a unit's folder as it is. */
  default boolean onlyMeasures() {
    return false;
  }
}
