package org.farkas.app.project.callees;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.farkas.app.c.ClangEngine;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** A module with its real callees, against which findings are checked. Safe for several threads. */
@NullMarked
public final class ModuleCallees implements AutoCloseable {
  private final Set<String> defined;
  private final Supplier<ClangEngine> opener;
  private Optional<ClangEngine> engine = Optional.empty();
  private boolean tried;

  public ModuleCallees(Set<String> defined, Supplier<ClangEngine> opener) {
    this.defined = defined;
    this.opener = opener;
  }

  /** Those of the module's stubs that another file of the project defines. */
  public Set<String> defined() {
    return defined;
  }

  /**
   * The module with the same options, linked as by {@code --callees real}. It is opened at the
   * first call, and closed with the module. Empty if there is nothing to link, or linking fails.
   */
  public synchronized Optional<ClangEngine> linked() {
    if (!tried && !defined.isEmpty()) {
      tried = true;
      try {
        engine = Optional.of(opener.get());
      } catch (DiagnosticException e) {
        DebugLog.failure("linking the real callees", e);
      }
    }
    return engine;
  }

  @Override
  public synchronized void close() {
    engine.ifPresent(ClangEngine::close);
  }
}
