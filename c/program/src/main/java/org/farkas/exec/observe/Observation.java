package org.farkas.exec.observe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * What the machine sees of a run and a native run does not report. The trial of a suite confirms
 * what tests assert of it.
 *
 * @param calls the first stub calls, in their order
 * @param end empty if the function did not return
 */
@NullMarked
public record Observation(List<ObservedCall> calls, Optional<End> end) {
  /**
   * The state after the function has returned.
   *
   * @param objects by id, the input objects, and the blocks, literals and static locals that
   *     pointers point to; a {@link PointerTarget.Into} may name any of them
   * @param afterSetUp those of them that existed after the calls of the set-up; empty without such
   *     calls
   * @param freed ids of the input objects that the run has freed
   * @param allocations how many allocations the run has asked for
   * @param liveBlocks how many of them it has not freed
   * @param printed what it wrote to standard output, one char for each byte; empty if not known
   */
  public record End(
      Optional<Contents> returned,
      Map<Integer, Contents> objects,
      Map<Integer, Contents> afterSetUp,
      Set<Integer> freed,
      int allocations,
      int liveBlocks,
      Optional<String> printed,
      Accesses accesses,
      Handles handles) {}

  /** The calls that a test makes after its own, on the structures that it has constructed. */
  public record Handles(List<Answer> answers, List<Destruction> destructions) {
    public static final Handles NONE = new Handles(List.of(), List.of());
  }

  /**
   * What a public getter returns.
   *
   * @param object as in {@link Destruction}
   * @param member the member that has this value, if the getter names no other
   */
  public record Answer(
      FunctionInfo getter,
      Optional<Integer> object,
      ObjectValue value,
      Optional<CType.Field> member) {}

  /**
   * A call with which a test ends, after its checks.
   *
   * @param object the input object that is the structure, or that holds the pointer to it; empty
   *     for the result
   * @param liveBlocks those that are left afterwards
   */
  public record Destruction(String function, Optional<Integer> object, int liveBlocks) {}
}
