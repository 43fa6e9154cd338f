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

/**
 * Loads what nearly every run needs later, while the first file is prepared and waits for clang.
 */
@NullMarked
public final class WarmUp {
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private WarmUp() {}

  /** Does some work. A failure to load is ignored here; it shows again at the first real use. */
  public static <T> T during(Supplier<T> work) {
    if (STARTED.getAndSet(true)) {
      return work.get();
    }
    try (Background<?> _ = Background.start("warm-up", WarmUp::load)) {
      return work.get();
    }
  }

  private static Object load() {
    var _ = ClangTools.unpacked();
    ClangTools.loadLibraries();
    var _ = LibraryModels.names();
    var _ = StoredJson.mapper();
    var _ = RecordJson.node(List.of());
    var _ = SharedRuntimeStyle.header();
    CadicalSolver.loadLibrary();
    return ReplayRuntime.WRAPPED;
  }
}
