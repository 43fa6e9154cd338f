package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.project.store.FunctionState;
import org.farkas.model.Mutant;
import org.farkas.replay.store.StoredSuite;
import org.farkas.search.Candidate;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Carries the kills of a function's tests to the next run. To measure the kills again would give
 * another suite: that gives a mutant to the first test that kills it, while strengthening moves
 * kills to other tests so that the suite can drop some.
 */
@NullMarked
final class StoredRoles {
  private final OpenModule module;
  private final Map<Mutant, String> keys = new HashMap<>();
  private final Map<String, Mutant> mutants = new HashMap<>();

  /** Mutants are counted within their function, so that edits elsewhere change no key. */
  StoredRoles(OpenModule module) {
    this.module = module;
    Map<String, Integer> counts = new HashMap<>();
    for (Mutant each : module.engine.source().mutants()) {
      int number = counts.merge(each.function(), 1, Integer::sum);
      String key = each.function() + ":" + number + ":" + each.kind();
      keys.put(each, key);
      mutants.put(key, each);
    }
  }

  FunctionState.Role of(Candidate test, boolean inSuite) {
    // The next run measures the kills again if one of them has no key.
    return new FunctionState.Role(
        inSuite, test.kills().stream().map(each -> keys.getOrDefault(each, "")).toList());
  }

  /**
   * Returns the tests of an unchanged function with their kills; empty if those of some test are
   * not known.
   */
  Optional<List<Candidate>> restore(
      List<Candidate> tests, StoredSuite suite, Map<String, FunctionState.Role> roles) {
    Map<InputVector, FunctionState.Role> byInputs = new HashMap<>();
    for (var test : suite.tests()) {
      FunctionState.Role role = roles.get(test.id());
      if (role != null) {
        test.fitted(module.engine.source())
            .inputs()
            .ifPresent(inputs -> byInputs.put(inputs, role));
      }
    }
    List<Candidate> restored = new ArrayList<>();
    for (Candidate test : tests) {
      FunctionState.Role role = byInputs.get(test.inputs());

      if (role != null && mutants.keySet().containsAll(role.kills())) {
        restored.add(test.withKills(role.kills().stream().map(mutants::get).toList()));
      }
    }
    return Optional.of(restored).filter(each -> each.size() == tests.size()).map(List::copyOf);
  }
}
