package org.farkas.app.generate;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.UnitEngine;
import org.farkas.app.config.ContractCheck;
import org.farkas.app.config.SetupCheck;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.job.Subject;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UserInterface;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A C file with the user's options, as the job pipeline takes it. */
@NullMarked
public final class CSubject implements Subject {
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
    this.engine = engines.open(this.options.source());
    this.sections = sections.in(engine.source());
    this.user = user;
    engine.notes().forEach(user::note);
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
    return sections.of(function, options);
  }

  @Override
  public void check(List<String> functions) {
    new ContractCheck(engine.source(), options, sections).check(functions);
    Optional<DiagnosticException> problem =
        SetupCheck.problem(engine.source(), options.source().entries().preparations(), functions);
    if (problem.isPresent()) {
      throw problem.get();
    }
  }

  @Override
  public Optional<String> remark(String function) {
    return engine.remark(options(function));
  }

  @Override
  public UnitOutcome search(Unit unit) {
    user.status(unit.function(), unit.function() + ": building the native program");
    engine.uncontainedNote().ifPresent(note -> user.note(unit.function() + ": " + note));
    GenerateOptions own = options(unit.function());
    if (own.paths().isPresent()) {
      if (engine.source().isCpp()) {
        throw ClangFlags.notForCpp(
            "paths are not supported for C++", "use another criterion, such as branch or mcdc");
      }
      return enumerate(own, unit);
    }
    engine.prepare(); // before the budget starts
    return TargetsUnit.search(own, engine, user, unit);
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
