package org.farkas.model;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The functions, decisions and switches of one source file, in any language. Criteria, traces, the
 * ledger and reports use nothing else of a source.
 */
@NullMarked
public interface DecisionModel {
  /** The file as the user named it. */
  Path file();

  /** The declared or defined functions in source order, one entry per name. */
  List<? extends SourceFunction> functions();

  /** The function of this name. */
  Optional<? extends SourceFunction> function(String name);

  /** All decisions, indexed by {@link Decision#id}. */
  List<Decision> decisions();

  /** All conditions, indexed by {@link Condition#id}. */
  List<Condition> conditions();

  /** All switches, indexed by {@link SwitchInfo#id}. */
  List<SwitchInfo> switches();

  /**
   * The mutants of its functions, indexed by {@link Mutant#id}; empty unless they were asked for.
   */
  default List<Mutant> mutants() {
    return List.of();
  }

  /** Whether its suites can hold tests whose call does not return, or whose allocations fail. */
  default boolean testsAbnormalRuns() {
    return true;
  }

  /** The control-flow graphs. Without them, every branch counts as unconstrained. */
  default EdgeModel edges() {
    return EdgeModel.NONE;
  }

  /** The control-flow graph of one function, for display. */
  default Optional<ControlFlow> controlFlow(String function) {
    return edges().controlFlow(function);
  }
}
