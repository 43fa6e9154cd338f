package org.farkas.search;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.Module;
import org.farkas.model.Assumption;
import org.farkas.schedule.Progress;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;

/**
 * What a strategy is asked to do: decide the ledger's targets within the budget. The members of the
 * parts have accessors here too, so a search need not know which part holds them.
 */
public record UnitTask(
    UnitCode code,
    Ledger ledger,
    Budget budget,
    KnownInputs known,
    Settings settings,
    Tools tools) {
  /**
   * The inputs that earlier searches have left.
   *
   * @param seeds tests that there are already: kept, whatever else is found
   * @param refused inputs that must not become tests, because no suite could keep them
   * @param examples tried first, and kept only for what they add
   * @param confirmed the seeds that this program has run already
   * @param corpus the tests of the whole file
   */
  public record KnownInputs(
      List<InputVector> seeds,
      Set<InputVector> refused,
      List<Examples> examples,
      Map<InputVector, Candidate> confirmed,
      Corpus corpus) {
    public static final KnownInputs NONE =
        new KnownInputs(List.of(), Set.of(), List.of(), Map.of(), new Corpus());

    /** Starts from the clean tests of an earlier search of the same program. */
    public static KnownInputs after(List<Candidate> tests, Corpus corpus) {
      Map<InputVector, Candidate> confirmed = new IdentityHashMap<>();
      List<Candidate> clean = tests.stream().filter(Candidate::clean).toList();
      clean.forEach(each -> confirmed.put(each.inputs(), each));
      return new KnownInputs(
          clean.stream().map(Candidate::inputs).toList(), Set.of(), List.of(), confirmed, corpus);
    }

    public KnownInputs withSeeds(List<InputVector> others) {
      return new KnownInputs(others, refused, examples, confirmed, corpus);
    }

    public KnownInputs refusing(Set<InputVector> inputs) {
      return new KnownInputs(seeds, inputs, examples, confirmed, corpus);
    }

    public KnownInputs plus(Examples more) {
      return new KnownInputs(
          seeds,
          refused,
          Stream.concat(examples.stream(), Stream.of(more)).toList(),
          confirmed,
          corpus);
    }
  }

  /**
   * The user's options that every search obeys.
   *
   * @param countPaths whether to follow every path even when all targets are decided
   * @param wrap whether signed overflow is defined to wrap around
   */
  public record Settings(long seed, boolean countPaths, boolean wrap) {}

  /**
   * What a search works with.
   *
   * @param testTimeoutMillis after which one native run is killed
   */
  public record Tools(
      NativeRunner runner, long testTimeoutMillis, SolverFactory solvers, Progress progress) {}

  /** The same for another entry function. */
  public UnitTask with(UnitCode other) {
    return new UnitTask(other, ledger, budget, known, settings, tools);
  }

  /** The same within another budget. */
  public UnitTask with(Budget other) {
    return new UnitTask(code, ledger, other, known, settings, tools);
  }

  /** The same with another ledger, budget and seeds. */
  public UnitTask with(Ledger own, Budget time, List<InputVector> seeds) {
    return new UnitTask(code, own, time, known.withSeeds(seeds), settings, tools);
  }

  /** The same with other tools. */
  public UnitTask with(Tools other) {
    return new UnitTask(code, ledger, budget, known, settings, other);
  }

  /** The same, but only failures are reported. */
  public UnitTask withoutProgress() {
    Progress quiet = Progress.NONE.withFailuresTo(progress()::failed);
    return with(new Tools(runner(), testTimeoutMillis(), solvers(), quiet));
  }

  /** A machine for the unit's code, with the user's rule for overflow. */
  public Machine machine(TermContext terms) {
    return new Machine(module(), source(), terms, MachineOptions.DEFAULT.withWrap(wrap()));
  }

  /** The same with terms of its own, for concrete runs. */
  public Machine machine() {
    return machine(Simplifications.newContext());
  }

  /** A certificate that no input of the unit reaches some targets. */
  public Certificate certificate(
      String id,
      List<Target> infeasible,
      Certificate.Argument argument,
      List<Assumption> assumptions) {
    List<Certificate.Claim> claims = infeasible.stream().map(Certificate.Claim::of).toList();
    String file = source().file().getFileName().toString();
    return new Certificate(id, file, function().name(), claims, argument, assumptions);
  }

  public InputLayout layout(ShapeGuess guess) {
    return code.layout(guess);
  }

  public Module module() {
    return code.module();
  }

  public SourceModel source() {
    return code.source();
  }

  public FunctionInfo function() {
    return code.function();
  }

  public Set<String> functions() {
    return code.functions();
  }

  public Set<String> variables() {
    return code.variables();
  }

  public ShapeOptions options() {
    return code.options();
  }

  public Optional<Precondition> precondition() {
    return code.precondition();
  }

  public List<InputVector> seeds() {
    return known.seeds();
  }

  public Set<InputVector> refused() {
    return known.refused();
  }

  public long seed() {
    return settings.seed();
  }

  public boolean countPaths() {
    return settings.countPaths();
  }

  public boolean wrap() {
    return settings.wrap();
  }

  public NativeRunner runner() {
    return tools.runner();
  }

  public long testTimeoutMillis() {
    return tools.testTimeoutMillis();
  }

  public SolverFactory solvers() {
    return tools.solvers();
  }

  public Progress progress() {
    return tools.progress();
  }
}
