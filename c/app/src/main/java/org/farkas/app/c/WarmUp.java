package org.farkas.app.c;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.farkas.base.Background;
import org.farkas.base.json.RecordJson;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.exec.library.LibraryModels;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.replay.store.StoredJson;
import org.farkas.solve.sat.CadicalSolver;
import org.jspecify.annotations.NullMarked;

/** Loads what nearly every run needs later, while the first file waits for compilers. */
@NullMarked
public final class WarmUp {
  private static final AtomicBoolean FRONT_END_STARTED = new AtomicBoolean();
  private static final AtomicBoolean SOLVER_STARTED = new AtomicBoolean();

  private WarmUp() {}

  /** Does work that reads a file. */
  public static <T> T during(Supplier<T> work) {
    return beside(FRONT_END_STARTED, WarmUp::load, work);
  }

  /**
   * Does work that builds a program. The solver loads only now, because reading needs both
   * processors.
   */
  static <T> T duringBuild(Supplier<T> work) {
    return beside(SOLVER_STARTED, CadicalSolver::loadLibrary, work);
  }

  /** A failure to load is ignored here; it shows again at the first real use. */
  private static <T> T beside(AtomicBoolean started, Runnable load, Supplier<T> work) {
    if (started.getAndSet(true)) {
      return work.get();
    }
    Supplier<Boolean> loading =
        () -> {
          load.run();
          return true;
        };
    try (Background<?> _ = Background.start("warm-up", loading)) {
      return work.get();
    }
  }

  /** The order is that of their first use. */
  private static void load() {
    var _ = RecordJson.node(List.of());
    var _ = ClangTools.unpacked();
    ClangTools.loadLibraries();
    var _ = LibraryModels.names();
    var _ = StoredJson.mapper();
    var _ = SharedRuntimeStyle.header();
    var _ = ReplayRuntime.WRAPPED;
  }
}
