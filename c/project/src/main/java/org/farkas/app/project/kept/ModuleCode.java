package org.farkas.app.project.kept;

import java.util.List;
import java.util.Optional;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.search.StrategyResult;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** The code of an open module, as far as its committed suite needs it. */
@NullMarked
public interface ModuleCode {
  ClangEngine engine();

  ProjectLayout layout();

  /** Its names, its file and its flags. */
  ModuleSource source();

  ChosenFunctions functions();

  /** The options of a function; those of the file for an empty name. */
  GenerateOptions options(String function);

  /** The header that its record would get now, without a build. */
  ModuleHeader header();

  /** All its targets, without any credit. */
  Ledger targets();

  /** A target's name, which does not depend on lines. */
  String key(Target target);

  /** Runs inputs of a function natively and in the machine. */
  StrategyResult confirm(String function, List<InputVector> inputs, Budget whole);

  /** The path for which the suite holds a test with these inputs. */
  Optional<UnitEngine.PathTest> pathOf(InputVector inputs);

  void note(String message);
}
