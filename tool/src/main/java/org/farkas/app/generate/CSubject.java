package org.farkas.app.generate;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.config.ContractCheck;
import org.farkas.job.Subject;
import org.farkas.job.UnitOutcome;
import org.farkas.job.UserInterface;
import org.farkas.model.DecisionModel;
import org.jspecify.annotations.NullMarked;

/** A C file with the user's options, as the job pipeline takes it. */
@NullMarked
public final class CSubject implements Subject {
  private final UnitEngine engine;
  private final GenerateOptions options;
  private final FunctionSections sections;
  private final UserInterface user;

  /** Takes over an open engine, and closes it at the end. */
  public CSubject(
      UnitEngine engine, GenerateOptions options, FunctionSections sections, UserInterface user) {
    this.engine = engine;
    this.options = options;
    this.sections = sections;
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
    return sections.of(function, options);
  }

  @Override
  public void check(List<String> functions) {
    new ContractCheck(engine.source(), options, sections).check(functions);
  }

  @Override
  public Optional<String> remark(String function) {
    return engine.remark(options(function));
  }

  @Override
  public UnitOutcome search(Unit unit) {
    user.status(unit.function(), unit.function() + ": building the native program");
    engine.prepare(); // before the budget starts, and before an earlier enumeration is overwritten
    GenerateOptions own = options(unit.function());
    return own.paths().isPresent()
        ? PathsUnit.search(own, engine, user, unit)
        : TargetsUnit.search(own, engine, user, unit);
  }

  @Override
  public void close() {
    engine.close();
  }
}
