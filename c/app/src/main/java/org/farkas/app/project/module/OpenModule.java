package org.farkas.app.project.module;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.app.StoredPaths;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.callees.ModuleCallees;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.CommittedTests;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.search.StaticHelpers;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Scope;
import org.farkas.criteria.Target;
import org.farkas.job.UserInterface;
import org.farkas.job.queue.QueuedFile;
import org.farkas.model.Mutant;
import org.farkas.report.TargetKeys;
import org.farkas.schedule.Progress;
import org.farkas.search.Corpus;
import org.farkas.source.FunctionInfo;
import org.farkas.source.Language.Trait;
import org.farkas.testcase.InputVector;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A C file that is ready to be searched, with what all its functions share. Safe for several
 * threads.
 */
@NullMarked
public final class OpenModule {
  private static final int MANY_TARGETS = 60;

  final String name;
  final String suite;
  final ClangEngine engine;

  final ModuleCallees callees;
  final ModuleOptions options;
  final ProjectLayout layout;
  final StaticHelpers helpers;
  final UserInterface user;

  /** The functions whose targets count for this module, in source order. */
  final List<String> functions;

  /** How the results in a function's folder name the program. */
  final StoredPaths paths;

  /** The inputs of the tests that stay in the suite: seeds, and those of the committed suite. */
  final Set<InputVector> kept = ConcurrentHashMap.newKeySet();

  final CommittedTests committed;

  /** The mutants that the tests of some function are expected to kill. */
  final Set<Mutant> killed = ConcurrentHashMap.newKeySet();

  final ModuleCoverage coverage;
  final Corpus corpus = new Corpus();

  private final Optional<ExistingCoverage> existing;
  private final TargetKeys keys;
  private @Nullable StoredRoles roles;
  private @Nullable String programHash;

  /**
   * Takes over an open engine.
   *
   * @param source with all its flags
   * @param others the files that it is linked with, from the root
   */
  public OpenModule(
      ModuleSource source,
      List<Path> others,
      ClangEngine engine,
      ModuleCallees callees,
      ModuleOptions options,
      List<String> functions,
      ProjectLayout layout,
      UserInterface user) {
    this.name = source.name();
    this.suite = source.suite();
    this.engine = engine;

    this.callees = callees;
    this.options = options;
    this.functions = List.copyOf(functions);
    this.layout = layout;
    this.user = user;
    this.committed = new CommittedTests(layout.resolve(ProjectLayout.module(name)));
    this.existing = options.existing().map(each -> each.of(engine.source()));
    this.helpers = StaticHelpers.of(engine.program());
    this.coverage =
        new ModuleCoverage(
            ledger(Set.copyOf(functions)), ModuleCosts.of(engine.source().language()));
    this.keys = new TargetKeys(engine.source());
    Path root = layout.resolve(ProjectLayout.function(name, "f")).relativize(layout.root());
    this.paths = new StoredPaths(root.toString(), source.file(), others, source.flags());
  }

  boolean has(Trait trait) {
    return engine.source().language().has(trait);
  }

  /** Shows nothing but the steps that have failed for a function or the file. */
  Progress progress(String subject) {
    return user.warningOfFailures(subject, Progress.NONE);
  }

  /** Tells the user what is being done for the file. */
  void status(QueuedFile time, String text) {
    user.status(paths.file().toString(), time.status(paths.file() + ": " + text));
  }

  /** Whether an earlier run has left results of its functions. */
  boolean hasStoredResults() {
    return functions.stream().anyMatch(this::hasStoredResult);
  }

  private boolean hasStoredResult(String function) {
    return Files.exists(layout.resolve(ProjectLayout.function(name, function)));
  }

  /** Whether a function has a search of its own; in C++, only its callers may be able to run it. */
  boolean isCallable(String function) {
    return engine.source().function(function).orElseThrow().callable();
  }

  /** Whether a function has targets that existing tests leave, or results of an earlier run. */
  boolean hasWork(String function) {
    return existing.isEmpty()
        || !ledger(scopeOf(function)).targets().isEmpty()
        || hasStoredResult(function);
  }

  /** Whether the build of the fuzzer pays before any function has stalled. */
  boolean isLarge() {
    return coverage.targets() >= MANY_TARGETS;
  }

  /** The functions whose targets a function is searched for, itself included. */
  Set<String> scopeOf(String function) {
    Scope scope = options.scopeOf(function);
    Set<String> searched = new HashSet<>(helpers.calledBy(function));
    searched.retainAll(functions);
    if (scope == Scope.FUNCTION) {
      searched.removeIf(this::isCallable);
    } else if (scope == Scope.ALL) {
      scope.functions(engine.source(), function, engine::callees).stream()
          .filter(functions::contains)
          .forEach(searched::add);
    }
    searched.add(function);
    engine
        .source()
        .function(function)
        .flatMap(FunctionInfo::host)
        .filter(functions::contains)
        .ifPresent(searched::add);
    return searched;
  }

  /** The targets of some functions, without those that existing tests cover. */
  Ledger ledger(Set<String> scope) {
    Ledger all = Ledger.of(engine.source(), options.general().criterion(), scope);
    return existing.map(all::without).orElse(all);
  }

  /** A target's name in stored states. */
  synchronized String key(Target target) {
    String key = keys.of(target);
    return target.function() + key.substring(key.lastIndexOf(':'));
  }

  synchronized StoredRoles roles() {
    if (roles == null) {
      roles = new StoredRoles(this);
    }
    return roles;
  }

  synchronized String programHash() {
    if (programHash == null) {
      programHash = engine.programHash(paths.flags());
    }
    return programHash;
  }
}
