package org.farkas.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Scope;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.frameworks.TestComp;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.ir.Module;
import org.farkas.job.Work;
import org.farkas.job.options.AcceptedAssumptions;
import org.farkas.job.options.Checks;
import org.farkas.job.options.Samples;
import org.farkas.search.portfolio.Strategy;
import org.farkas.source.SourceModel;
import org.farkas.strategy.allpaths.AllPathsOptions;
import org.farkas.testcase.ShapeOptions;

/**
 * What the user asks of {@code generate}.
 *
 * @param functions names as given; empty with {@code all}
 * @param all every function that the file defines
 * @param work how long and how is searched
 * @param out folder in which each unit gets a folder of its name
 * @param force whether files that the user edited may be overwritten
 * @param countPaths whether to follow every path, and report how many there are
 * @param paths which paths are wanted, if the criterion is about paths
 * @param format of the suites; none for plain programs
 * @param contract what the user says of the inputs beside their shapes
 */
public record GenerateOptions(
    SourceRequest source,
    List<String> functions,
    boolean all,
    Scope scope,
    Criterion criterion,
    Strategy strategy,
    ShapeOptions shapes,
    Work work,
    boolean countPaths,
    Path out,
    boolean force,
    Optional<AllPathsOptions> paths,
    Optional<SuiteFormat> format,
    Contract contract,
    Checks checks) {
  public GenerateOptions {
    functions = List.copyOf(functions);
  }

  /** The stubs of a program whose calls the tests count. */
  public AssertedCalls assertedCalls(Module module, SourceModel model) {
    return checks.allCalls()
        ? AssertedCalls.ALL
        : AssertedCalls.commandsOf(module, model).withStrict(checks.strictCalls());
  }

  /**
   * What else the user says of the inputs.
   *
   * @param precondition name of a function that says which inputs are meant
   * @param seeds a folder with tests that are kept
   * @param samples example contents for buffers, strings and streams
   * @param variadic types of what it gets behind its parameters, if it is variadic
   * @param assumed what proofs may assume of the surroundings
   */
  public record Contract(
      Optional<String> precondition,
      Optional<Path> seeds,
      Optional<Samples> samples,
      List<String> variadic,
      AcceptedAssumptions assumed) {
    /** Nothing: one call of any inputs. */
    public static final Contract NONE =
        new Contract(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            AcceptedAssumptions.NONE);

    public Contract {
      variadic = List.copyOf(variadic);
    }
  }

  /** The source file. */
  public Path file() {
    return source.file();
  }

  /** Whether {@code --function} or {@code --all} asks for a longer search and a detailed result. */
  public boolean isFiltered() {
    return all || !functions.isEmpty();
  }

  /** The same for other functions. */
  public GenerateOptions withFunctions(List<String> others) {
    return with(source, others, work, format);
  }

  /** The same for a source that is built otherwise. */
  public GenerateOptions withSource(SourceRequest other) {
    return with(other, functions, work, format);
  }

  /** The same with other targets or another search. */
  public GenerateOptions with(Scope otherScope, Criterion otherCriterion, Strategy otherStrategy) {
    return new GenerateOptions(
        source,
        functions,
        all,
        otherScope,
        otherCriterion,
        otherStrategy,
        shapes,
        work,
        countPaths,
        out,
        force,
        paths,
        format,
        contract,
        checks);
  }

  /** The same with other paths to enumerate or to count. */
  public GenerateOptions withPaths(Optional<AllPathsOptions> enumerated, boolean counted) {
    return new GenerateOptions(
        source,
        functions,
        all,
        scope,
        criterion,
        strategy,
        shapes,
        work,
        counted,
        out,
        force,
        enumerated,
        format,
        contract,
        checks);
  }

  /** Whether the tests are also written for Test-Comp. */
  public boolean testComp() {
    return format.filter(TestComp.class::isInstance).isPresent();
  }

  /** The same with another search. */
  public GenerateOptions with(Strategy other) {
    return with(scope, criterion, other);
  }

  /** The same with another budget or seed. */
  public GenerateOptions withWork(Work other) {
    return with(source, functions, other, format);
  }

  /** The same with another format of the suites. */
  public GenerateOptions withFormat(Optional<SuiteFormat> other) {
    return with(source, functions, work, other);
  }

  private GenerateOptions with(
      SourceRequest otherSource,
      List<String> otherFunctions,
      Work otherWork,
      Optional<SuiteFormat> otherFormat) {
    return new GenerateOptions(
        otherSource,
        otherFunctions,
        all,
        scope,
        criterion,
        strategy,
        shapes,
        otherWork,
        countPaths,
        out,
        force,
        paths,
        otherFormat,
        contract,
        checks);
  }

  /** The function that says which inputs are meant, if there is one. */
  public Optional<String> precondition() {
    return contract.precondition();
  }
}
