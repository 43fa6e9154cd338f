package org.farkas.app.rerun;

import java.util.Optional;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.jspecify.annotations.NullMarked;

/** Keeps the last opened file, because the suites of its functions follow each other. */
@NullMarked
public final class LastEngine implements AutoCloseable {
  private record Open(SourceRequest request, UnitEngine engine) {}

  private final UnitEngine.Factory engines;
  private Optional<Open> last = Optional.empty();

  public LastEngine(UnitEngine.Factory engines) {
    this.engines = engines;
  }

  /** An engine that stays open until the next call. */
  UnitEngine open(SourceRequest request) {
    if (last.filter(open -> open.request().equals(request)).isEmpty()) {
      close();
      last = Optional.of(new Open(request, engines.open(request)));
    }
    return last.orElseThrow().engine();
  }

  @Override
  public void close() {
    last.ifPresent(open -> open.engine().close());
    last = Optional.empty();
  }
}
