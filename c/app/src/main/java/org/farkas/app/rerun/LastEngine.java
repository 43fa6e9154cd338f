package org.farkas.app.rerun;

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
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
    if (before != null && isSameCppFile(before.request(), request)) {
      return withEntries(before, request);
    }
    if (before != null && before.request().equals(request)) {
      return before.engine();
    }
    if (before != null
        && !request.others().isEmpty()
        && before.request().instrumentsLike(request)) {
      last = Optional.empty(); // it is closed if this fails
      last = Optional.of(new Open(request, before.engine().with(request)));
    } else {
      close();
      last = Optional.of(new Open(request, engines.open(request)));
    }
    return last.orElseThrow().engine();
  }

  private static boolean isSameCppFile(SourceRequest one, SourceRequest other) {
    return Language.of(one.file()).has(Language.Trait.GENERATED_ENTRIES)
        && one.instrumentsLike(other);
  }

  /** If a function has no entry yet, all functions of its file or header get one. */
  private UnitEngine withEntries(Open before, SourceRequest request) {
    SourceModel source = before.engine().source();
    Set<String> files =
        request.entries().units().stream()
            .flatMap(name -> source.function(name).stream())
            .filter(each -> !each.callable())
            .map(each -> each.where().file())
            .collect(Collectors.toSet());
    if (files.isEmpty()) {
      return before.engine();
    }
    Predicate<FunctionInfo> wanted =
        before.request().entries().wanted().or(each -> files.contains(each.where().file()));
    SourceRequest wider = request.withEntries(request.entries().only(wanted));
    close();
    last = Optional.of(new Open(wider, engines.open(wider)));
    return last.orElseThrow().engine();
  }

  @Override
  public void close() {
    last.ifPresent(open -> open.engine().close());
    last = Optional.empty();
  }
}
