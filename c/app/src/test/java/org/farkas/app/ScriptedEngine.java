package org.farkas.app;

import static org.farkas.trace.TraceSketch.trace;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.farkas.base.Budget;
import org.farkas.base.ContentHash;
import org.farkas.certificate.Certificate;
import org.farkas.cfg.CallGraph;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.stubs.StubFailures;
import org.farkas.ir.Module;
import org.farkas.job.Delivered;
import org.farkas.job.output.OutputFile;
import org.farkas.model.RunEnd;
import org.farkas.proof.query.Outcome;
import org.farkas.proof.query.Unit;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.StrategyResult;
import org.farkas.source.SourceModel;
import org.farkas.strategy.strengthen.SuiteStrengthener;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.Played;
import org.farkas.testcase.ShapeOptions;
import org.farkas.trace.Trace;

/** An engine whose searches replay what a test wrote down: traces per function, or an action. */
public final class ScriptedEngine implements UnitEngine {
  private static final org.farkas.search.UnknownBytes UNKNOWN =
      new org.farkas.search.UnknownBytes(
          new java.util.BitSet(), java.util.Map.of(), java.util.Map.of());

  private final SourceModel source;
  private final Map<String, List<String>> traces = new HashMap<>();
  private final Map<String, Consumer<Task>> actions = new HashMap<>();
  private boolean closed;

  public ScriptedEngine(SourceModel source) {
    this.source = source;
  }

  /** The search of the function runs tests with these traces. */
  public ScriptedEngine runs(String function, String... words) {
    traces.put(function, List.of(words));
    return this;
  }

  /** The search of the function does this first. */
  public ScriptedEngine first(String function, Consumer<Task> action) {
    actions.put(function, action);
    return this;
  }

  public boolean closed() {
    return closed;
  }

  @Override
  public SourceModel source() {
    return source;
  }

  @Override
  public Collection<String> callees(String function) {
    return List.of();
  }

  @Override
  public NativeRunner runner() {
    throw new UnsupportedOperationException("nothing runs natively here");
  }

  @Override
  public String sourceHash() {
    return new ContentHash().add(textHash()).toString();
  }

  private String textHash() {
    return source.file().toString();
  }

  @Override
  public String programHash(List<String> clangFlags) {
    return textHash();
  }

  @Override
  public List<org.farkas.model.Assumption> assumptions(
      String function, org.farkas.testcase.ShapeOptions shapes, Optional<String> precondition) {
    throw new UnsupportedOperationException("there is no program to check proofs of");
  }

  @Override
  public org.farkas.proof.query.Unit checkable(
      String function, org.farkas.testcase.ShapeOptions shapes, Optional<String> precondition) {
    throw new UnsupportedOperationException("there is no program to check proofs of");
  }

  @Override
  public Outcome search(Task task) {
    actions.getOrDefault(task.function(), _ -> {}).accept(task);
    List<Candidate> candidates = new ArrayList<>();
    for (String words : traces.getOrDefault(task.function(), List.of())) {
      Trace trace = trace(words);
      NativeRun run =
          new NativeRun(
              RunEnd.RETURNED,
              trace,
              Optional.empty(),
              List.of(),
              new TreeMap<>(),
              new TreeMap<>(),
              1);
      InputVector inputs =
          new InputVector(
              new InputLayout(task.function(), List.of(), 0),
              List.of(),
              List.of(),
              List.of(),
              List.of());
      candidates.add(
          new Candidate(candidates.size(), inputs, run, UNKNOWN, trace, Optional.empty()));
      task.ledger().credit(candidates.size() - 1, trace);
    }
    StrategyResult result =
        new StrategyResult(
            candidates,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            false,
            new Effort(0, 0, 0, 0, candidates.size()));
    return new Outcome(result, Optional.empty());
  }

  @Override
  public Delivered deliver(Delivery delivery) {
    String names =
        String.join("\n", delivery.plan().tests().stream().map(test -> test.name()).toList());
    return new Delivered(
        List.of(OutputFile.text("tests/test_" + delivery.function() + ".c", names + "\n", true)),
        Map.of(),
        Optional.empty());
  }

  @Override
  public Machine machine() {
    throw new UnsupportedOperationException("there is no program");
  }

  @Override
  public StubFailures stubFailures() {
    return new StubFailures(
        new Module(new LinkedHashMap<>(), new LinkedHashMap<>(), 8, true), source);
  }

  @Override
  public CallGraph calls() {
    throw new UnsupportedOperationException("there is no program");
  }

  @Override
  public UnitEngine with(SourceRequest other) {
    throw new UnsupportedOperationException("there is no program");
  }

  @Override
  public void close() {
    closed = true;
  }

  @Override
  public List<String> notes() {
    return List.of();
  }

  @Override
  public Played playable(String function, GenerateOptions options) {
    return Played.NONE;
  }

  @Override
  public boolean compares(String function) {
    return false;
  }

  @Override
  public int volatileReads(String function) {
    return 0;
  }

  @Override
  public Collection<Path> userFiles() {
    return List.of();
  }

  @Override
  public Optional<List<String>> missingProtection() {
    return Optional.empty();
  }

  @Override
  public Optional<String> uncontainedNote() {
    return Optional.empty();
  }

  @Override
  public void prepare() {}

  @Override
  public StrategyResult strengthen(
      Task task, StrategyResult found, SuiteStrengthener.Request request, Supplier<Budget> budget) {
    return found;
  }

  @Override
  public void keepMutantsOf(Set<String> functions) {}

  @Override
  public Optional<String> remark(GenerateOptions options) {
    return Optional.empty();
  }

  @Override
  public Optional<Delivered> draft(Delivery delivery) {
    return Optional.empty();
  }

  @Override
  public BiPredicate<String, Set<String>> allCallers() {
    return (_, _) -> false;
  }

  @Override
  public String othersHash() {
    return "";
  }

  @Override
  public Optional<String> proofObstacle(String function) {
    return Optional.empty();
  }

  @Override
  public Optional<Certificate.Invariant> invariant(
      Unit unit,
      ShapeOptions shapes,
      Optional<String> precondition,
      List<Target> targets,
      Budget budget) {
    return Optional.empty();
  }
}
