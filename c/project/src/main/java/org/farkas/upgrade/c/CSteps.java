package org.farkas.upgrade.c;

import java.util.List;
import org.farkas.app.UnitEngine;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/** The conversions for C and C++. */
@NullMarked
public final class CSteps {
  private CSteps() {}

  /**
   * The steps in their order.
   *
   * @param engines for a step that must read the sources
   */
  public static List<Step> all(UnitEngine.Factory engines) {
    return List.of(
        new RecordsWithoutStubs(),
        new RecordsWithoutProofs(),
        new ModulesWithoutRecords(),
        new EditionHeaders(),
        new OldCppModules(),
        new UnconfinedBuildFiles(),
        new FunctionFolders());
  }
}
