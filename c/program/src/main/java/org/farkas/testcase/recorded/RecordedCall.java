package org.farkas.testcase.recorded;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * One call that a passing test of the project made.
 *
 * @param memory at the function's entry
 * @param arguments the address of each in that memory; 0 if it was not recorded
 * @param variables their addresses by name
 * @param results by the name of a stub, what the real function did in its first calls
 * @param lines of the decisions and switches that it reached, and that no test covers completely
 */
@NullMarked
public record RecordedCall(
    RecordedMemory memory,
    List<Long> arguments,
    Map<String, Long> variables,
    Map<String, List<Result>> results,
    Set<Integer> lines) {

  /**
   * What a callee left.
   *
   * @param memory after it returned
   * @param value the address of its result; 0 if it has none
   * @param outputs by parameter, the pointers through which it may have written
   */
  public record Result(RecordedMemory memory, long value, Map<Integer, Long> outputs) {}
}
