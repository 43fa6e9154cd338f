package org.farkas.app.rerun;

import java.util.Optional;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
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
    Open before = last.orElse(null);
    if (before != null && before.request().equals(request)) {
      return before.engine();
    }
    if (before != null
        && before.engine() instanceof ClangEngine linked
        && !request.others().isEmpty()
        && before.request().instrumentsLike(request)) {
      last = Optional.empty(); // it is closed if this fails
      last = Optional.of(new Open(request, linked.with(request)));
    } else {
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
