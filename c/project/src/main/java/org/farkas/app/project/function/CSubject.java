package org.farkas.app.project.function;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.config.ContractCheck;
import org.farkas.app.config.SetupCheck;
import org.farkas.app.generate.PathsUnit;
import org.farkas.app.generate.ResumedFlags;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.job.Subject;
import org.farkas.job.Suggestions;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UnitSelection;
import org.farkas.job.UserInterface;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SourceFunction;
import org.farkas.proof.query.Unit;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A C file with the user's options, as the job pipeline takes it. */
@NullMarked
public final class CSubject implements Subject, AutoCloseable {
  private final UnitEngine engine;
  private final GenerateOptions options;
  private final FunctionSections sections;
  private final UserInterface user;

  private final UnitEngine.Factory engines;
  private @Nullable UnitEngine withoutEntries;

  /** Opens the file. */
  public CSubject(
      UnitEngine.Factory engines,
      GenerateOptions options,
      FunctionSections sections,
      UserInterface user) {
    this.engines = engines;
    this.options = ResumedFlags.apply(options);
    this.engine = open();
    this.sections = sections.in(engine.source());
    this.user = user;
  }

  @Override
  public DecisionModel model() {
    return engine.source();
  }

  @Override
  public Collection<String> callees(String function) {
    return engine.callees(function);
  }

  @Override
  public GenerateOptions options(String function) {
    return sections.of(function, options).withSource(options.source());
  }

  /** Whether the file has a body for a function that the user names. */
  public boolean defines(String name) {
    return UnitSelection.defines(engine.source(), name);
  }

  /**
   * Returns the unique names of the chosen functions, and checks the options against them.
   *
   * @param names empty for all functions of the file
   */
  public List<String> choose(List<String> names) {
    engine.notes().forEach(user::note);
    List<String> functions = UnitSelection.select(engine.source(), names);
    new ContractCheck(engine.source(), options, sections).check(functions);
    Optional<DiagnosticException> problem =
        SetupCheck.problem(engine.source(), options.source().entries().preparations(), functions);
    if (problem.isPresent()) {
      throw problem.get();
    }
    if (hasEntries(options)) {
      Set<String> inScope = new HashSet<>();
      functions.forEach(
          it -> inScope.addAll(options(it).scope().functions(model(), it, this::callees)));
      engine.keepMutantsOf(inScope);
    }
    if (names.isEmpty()) {
      noteHeaderFunctions(functions);
    }
    return functions;
  }

  /** In C++, {@code --all} needs no entries for headers, unless the file has no function itself. */
  private UnitEngine open() {
    SourceRequest request = options.source();
    if (hasEntries(options) && request.entries().units().isEmpty()) {
      Path file = request.file().normalize();
      Predicate<FunctionInfo> own = each -> Path.of(each.where().file()).normalize().equals(file);
      UnitEngine opened = engines.open(request.withEntries(request.entries().only(own)));
      if (opened.source().functions().stream().anyMatch(own)) {
        return opened;
      }
      opened.close();
    }
    return engines.open(request);
  }

  private static boolean hasEntries(GenerateOptions options) {
    return Language.of(options.file()).has(Language.Trait.GENERATED_ENTRIES);
  }

  private void noteHeaderFunctions(List<String> chosen) {
    List<String> skipped =
        model().functions().stream()
            .filter(each -> each.defined() && !each.fromSystemHeader() && !each.helper())
            .filter(each -> !chosen.contains(each.name()))
            .map(SourceFunction::qualifiedName)
            .toList();
    if (!skipped.isEmpty()) {
      user.note(
          ("--all skips functions defined in headers (%s); name them"
                  + " with --function, or remove --all for a project run")
              .formatted(Suggestions.listing(skipped)));
    }
  }

  @Override
  public Optional<String> remark(String function) {
    return engine.remark(options(function));
  }

  @Override
  public UnitOutcome search(Unit unit) {
    user.status(unit.function(), unit.function() + ": building the native program");
    GenerateOptions asked = options(unit.function());
    GenerateOptions own = asked.withWork(unit.allowed(asked.work()));
    if (own.paths().isPresent()) {
      if (!engine.source().language().has(Language.Trait.PATH_CRITERIA)) {
        throw ClangFlags.notForCpp(
            "paths are not supported for C++", "use another criterion, such as branch or mcdc");
      }
      return enumerate(own, unit);
    }
    engine.prepare(); // before the budget starts
    engine.uncontainedNote().ifPresent(user::note);
    return new NamedFunctionRun(own, engine, user, unit).run();
  }

  /**
   * A checkpoint belongs to one instrumented text, so paths are enumerated without the entry marks
   * that other functions of the run may need.
   */
  private UnitOutcome enumerate(GenerateOptions own, Unit unit) {
    Set<Decision.Kind> marks = new HashSet<>(own.source().onRequest());
    boolean marked = marks.remove(Decision.Kind.ENTRY);
    SourceRequest source = own.source().withMarks(marks);
    UnitEngine used = marked ? withoutEntries(source) : engine;
    used.prepare(); // before the budget starts, and before an earlier enumeration is overwritten
    used.uncontainedNote().ifPresent(user::note);
    return PathsUnit.search(own.withSource(source), used, user, unit);
  }

  private synchronized UnitEngine withoutEntries(SourceRequest source) {
    if (withoutEntries == null) {
      withoutEntries = engines.open(source);
    }
    return withoutEntries;
  }

  @Override
  public synchronized void close() {
    engine.close();
    if (withoutEntries != null) {
      withoutEntries.close();
    }
  }
}
