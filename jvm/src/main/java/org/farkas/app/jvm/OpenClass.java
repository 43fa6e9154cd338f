package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.farkas.app.jvm.existing.ClassGap;
import org.farkas.app.jvm.kept.ClassFiles;
import org.farkas.app.jvm.kept.KeptClass;
import org.farkas.base.Budget;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.ExceptionsCriterion;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.job.options.Values;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.mutants.ClassMutants;
import org.farkas.jvm.pool.Fixture;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.run.WarmTools;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.trial.JunitTrial;
import org.farkas.jvm.trial.Suite;
import org.jspecify.annotations.NullMarked;

/**
 * A class that is analysed and ready to run.
 *
 * @param mutants present if they are targets
 * @param gap present if the project's own tests were measured
 */
@NullMarked
record OpenClass(
    ClassUnit unit,
    Path source,
    ClassModel model,
    Catalog catalog,
    Goals goals,
    Launcher launcher,
    Optional<ClassMutants> mutants,
    Optional<ClassGap> gap) {
  static OpenClass of(JavaCode code, JavaCode.Entry entry, JavaOptions options) {
    OpenClass open =
        of(
            code,
            entry,
            options.criterion(),
            options.framework(),
            options.allowUncontained(),
            options.fixtures());
    // Identity hash codes depend on what a JVM has run before.
    open.launcher.use(options.work().deterministic() ? WarmTools.NONE : code.tools);
    open.launcher.avoidEffects(!options.allowsEffects());
    return open;
  }

  static OpenClass of(
      JavaCode code,
      JavaCode.Entry entry,
      Criterion criterion,
      Optional<JUnit> framework,
      boolean allowUncontained) {
    return of(code, entry, criterion, framework, allowUncontained, List.of());
  }

  private static OpenClass of(
      JavaCode code,
      JavaCode.Entry entry,
      Criterion criterion,
      Optional<JUnit> framework,
      boolean allowUncontained,
      List<Fixture> fixtures) {
    Path source = code.sourceOf(entry);
    ClassUnit unit = read(entry, source, criterion);
    Catalog catalog =
        new Catalog(
            unit,
            fixtures.stream().flatMap(it -> it.methodsOn(entry.classPath()).stream()).toList());
    boolean exceptions = criterion.parts().stream().anyMatch(ExceptionsCriterion.class::isInstance);
    Optional<ClassMutants> mutants =
        JavaOptions.hasMutants(criterion)
            ? Optional.of(new ClassMutants(unit, entry.source()))
            : Optional.empty();
    ClassModel model =
        new ClassModel(unit, entry.source(), mutants.map(ClassMutants::all).orElse(List.of()));
    BitSet targets =
        model.goalsOf(JavaOptions.coverage(criterion).targets(model, model.functionNames()));
    return new OpenClass(
        unit,
        source,
        model,
        catalog,
        new Goals(catalog, exceptions, targets::get),
        new Launcher(unit, exceptions, code.scratch(), allowUncontained, entry.platform(framework)),
        mutants,
        Optional.empty());
  }

  static ClassUnit read(JavaCode.Entry entry, Path source, Criterion criterion) {
    Optional<Path> needed = Optional.of(source).filter(_ -> JavaOptions.needsSource(criterion));
    if (needed.isPresent() && !Files.isRegularFile(source)) {
      throw Values.bad(
          "the criterion %s needs the source of %s".formatted(criterion.name(), entry.name()),
          "name its source file or project, or use --criterion branch");
    }
    return new ClassUnit(entry.classPath(), entry.name(), needed.map(SourceBuild::read));
  }

  /** The same class with only the targets that existing tests miss. */
  OpenClass with(ClassGap left) {
    return new OpenClass(
        unit,
        source,
        model,
        catalog,
        goals.only(left.goals()),
        launcher,
        mutants,
        Optional.of(left));
  }

  long deliveryMillis() {
    return launcher.platform().deliveryMillis(unit.classPath());
  }

  Map<Integer, MutantRun> runMutants(Suite suite, Budget budget) {
    return trial().onMutants(suite, mutants.orElseThrow(), budget);
  }

  /** Runs a committed suite, and judges it without changing it. */
  KeptClass check(ClassFiles files, Consumer<String> notes) {
    return KeptClass.checked(catalog, trial(), files, notes);
  }

  Suite run(Map<String, String> sources) {
    return trial().of(sources);
  }

  JunitTrial trial() {
    return new JunitTrial(unit, goals, launcher);
  }
}
