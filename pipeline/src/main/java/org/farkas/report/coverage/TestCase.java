package org.farkas.report.coverage;

import java.util.List;
import org.farkas.model.RunFault;
import org.jspecify.annotations.NullMarked;

/**
 * A generated test, or one of the project's own.
 *
 * @param number unique within the report
 * @param unit the function, file or class for which it was generated
 * @param source its body, for a Java test; empty for C, which has {@code inputs}
 * @param note how it faults, or why it is left out; usually empty
 * @param fault the kind of that fault; {@code FAULT} if it has none
 */
@NullMarked
public record TestCase(
    int number,
    String name,
    String unit,
    List<Input> inputs,
    String source,
    boolean inSuite,
    String note,
    RunFault.Kind fault,
    boolean existing) {
  /** The value of a parameter, of a variable, or of what a stub returns. */
  public record Input(String path, String value) {}
}
