package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.jvm.trial.ModuleTrial;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/** A class whose suite is written, and may still lose tests or coverage. */
@NullMarked
interface DeliveredClass {
  JavaCode.Entry entry();

  OpenClass subject();

  /** Its suite as it is now. */
  ClassFiles files();

  /** The tests that the run began with, and those that the team had deleted from them. */
  default Set<String> earlierTests() {
    return Set.of();
  }

  /** Its committed tests that fail or cannot run. */
  default List<ModuleReport.Change> changes() {
    return List.of();
  }

  /**
   * Removes tests from the suite, unless that is not possible for all of them.
   *
   * @param why completes "its test ..."
   */
  default boolean drop(Set<String> tests, String why) {
    return false;
  }

  /** Takes their coverage from tests that stay. */
  default void discount(Set<String> tests, String why) {}

  /** Keeps only what has passed, and was covered, in the final trial. */
  default void confirm(ModuleTrial trial) {}

  /** A class that the user has named. Its report is final. */
  record Named(JavaCode.Entry entry, OpenClass subject, Path out) implements DeliveredClass {
    @Override
    public ClassFiles files() {
      return ClassFiles.in(out.resolve(entry.name()), entry.name());
    }
  }
}
