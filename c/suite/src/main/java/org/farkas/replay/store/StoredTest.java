package org.farkas.replay.store;

import java.util.Optional;
import org.farkas.model.RunEnd;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.scenario.Scenario;

/**
 * A test as it is stored.
 *
 * @param id the name of its function in the emitted file
 * @param end how it ended when the suite was made
 * @param results what it gave; empty if that is not compared
 * @param scenario its inputs by name; older files have none
 */
public record StoredTest(
    String id,
    InputVector inputs,
    RunEnd end,
    Optional<StoredResults> results,
    Optional<Scenario> scenario) {
  /** A test of which only the end is compared. */
  public StoredTest(String id, InputVector inputs, RunEnd end) {
    this(id, inputs, end, Optional.empty(), Optional.empty());
  }

  /**
   * Its inputs for the source as it is now. Its scenario says what they are. The stored bytes are
   * used if they mean the same, or if there is no scenario that fits, as after the renaming of a
   * parameter.
   */
  public SeedFit.Fitted fitted(SourceModel source) {
    InputLayout layout = inputs.layout();
    FunctionInfo entry = source.function(layout.function()).orElse(null);
    if (entry == null) {
      return new SeedFit.Fitted(Optional.empty(), "the options no longer allow it", false);
    }
    SeedFit.Fitted bytes = SeedFit.of(source, entry, inputs);
    if (scenario.isEmpty() || entry.cpp().isPresent()) {
      return bytes;
    }
    Optional<Scenario> meaning = bytes.inputs().flatMap(each -> Scenario.of(each, source));
    if (meaning.equals(scenario)) {
      return bytes;
    }
    try {
      InputVector named = scenario.get().inputs(layout, source);
      if (bytes.inputs().isEmpty()) {
        return new SeedFit.Fitted(Optional.of(named), bytes.reason(), bytes.changed());
      }
      return meaning.equals(Scenario.of(named, source))
          ? bytes
          : new SeedFit.Fitted(
              Optional.of(named), "parameters or enumerators have another order now", true);
    } catch (SeedFit.Misfit _) {
      return bytes;
    }
  }
}
