package org.farkas.app.project.callees;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.scope.ProjectUsage;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** A module with its real callees, against which findings are checked. Safe for several threads. */
@NullMarked
public final class ModuleCallees implements AutoCloseable {
  /** Each one takes seconds to open. */
  private static final int MAX_PROGRAMS = 2;

  public final ProjectUsage usage;

  private final Set<String> defined;
  private final Function<List<String>, ClangEngine> opener;
  private final List<Linked> programs = new ArrayList<>();

  /** The engine is empty if linking has failed. */
  private record Linked(List<String> callees, Optional<ClangEngine> engine) {}

  /**
   * Opens nothing yet.
   *
   * @param opener opens the module with these callees; see {@link LinkPlan#ofSome}
   */
  public ModuleCallees(
      Set<String> defined, Function<List<String>, ClangEngine> opener, ProjectUsage usage) {
    this.usage = usage;
    this.defined = defined;
    this.opener = opener;
  }

  /** Those of the module's stubs that another file of the project defines. */
  public Set<String> defined() {
    return defined;
  }

  /**
   * The module with the same options and some real callees, as far as a few files hold them. It is
   * closed with the module. Empty if linking fails, or too many other programs were needed.
   *
   * @param needed the stubs that must be replaced
   * @param useful further ones, for a program that has to be opened
   */
  public synchronized Optional<ClangEngine> linked(
      Collection<String> needed, Collection<String> useful) {
    List<String> own = needed.stream().filter(defined::contains).sorted().toList();
    for (Linked each : programs) {
      if (each.callees().containsAll(own)) {
        return each.engine();
      }
    }
    if (programs.size() == MAX_PROGRAMS) {
      return Optional.empty();
    }
    List<String> callees = Stream.concat(own.stream(), useful.stream()).distinct().toList();
    Optional<ClangEngine> engine = Optional.empty();
    try {
      engine = Optional.of(opener.apply(callees));
    } catch (DiagnosticException e) {
      DebugLog.failure("linking the real callees", e);
    }
    programs.add(new Linked(callees, engine));
    return engine;
  }

  @Override
  public synchronized void close() {
    programs.forEach(each -> each.engine().ifPresent(ClangEngine::close));
  }
}
