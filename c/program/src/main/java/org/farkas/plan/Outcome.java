package org.farkas.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.exec.observe.Observation;
import org.farkas.model.RunEnd;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObservedCall;

/**
 * What a run has done, in the machine or natively. Checks are chosen from one, and tried on others.
 */
public interface Outcome {
  RunEnd end();

  Optional<ObservedValue> result();

  /** An input object after the run. */
  Optional<ObservedValue> object(InputObject object);

  /** A variable with static storage after the run, by its IR name. */
  Optional<ObservedValue> variable(String name);

  /** The IR names of those variables. */
  Set<String> variables();

  /** What only the machine sees, if it has looked. */
  Optional<Observation.End> details();

  /** The text on standard output, if it is known. */
  Optional<String> printed();

  /** By stub, the number of its calls that a test can count. */
  Map<String, Integer> callCounts();

  /** The stubs of the calls, in their order; empty if that is not known. */
  Optional<List<String>> callOrder();

  /** The first of those calls, as far as they are known. */
  List<ObservedCall> callsOf(String stub);
}
