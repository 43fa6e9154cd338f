package org.farkas.replay.store;

import java.util.BitSet;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.source.FunctionInfo;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.VolatileReads;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObjectValue;

/**
 * The results of a run in words, by what a reader calls them: the returned value, what input
 * pointers point to, the variables. See {@link ResultText} for the words.
 */
public record StoredResults(SortedMap<String, Value> values) {
  private static final String RETURNED = "returned value";

  public StoredResults {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /**
   * One result.
   *
   * @param skipped bytes that mean nothing, by offset
   */
  public record Value(String text, BitSet skipped) {
    public Value {
      skipped = (BitSet) skipped.clone();
    }
  }

  /**
   * The results of a run.
   *
   * @param skipped bytes that mean nothing
   */
  public static StoredResults of(
      SourceModel source, InputVector inputs, NativeRun run, SkippedBytes skipped) {
    ResultText words = new ResultText(inputs);
    SortedMap<String, Value> values = new TreeMap<>();
    Optional<FunctionInfo> unit = source.function(inputs.layout().function());
    if (unit.isPresent() && run.returned().isPresent()) {
      BitSet bytes = skipped.ofReturned().bytes();
      words
          .of(unit.get().type().result(), run.returned().get(), bytes)
          .ifPresent(text -> values.put(RETURNED, new Value(text, bytes)));
    }
    for (int id = 0; id < run.after().size(); id++) {
      InputObject object = inputs.object(id);
      if (compared(object)) {
        BitSet bytes = skipped.ofObject(id).bytes();
        words
            .of(object.contents().element(), run.after().get(id), bytes)
            .ifPresent(text -> values.put(object.name(), new Value(text, bytes)));
      }
    }
    for (VariableInfo variable : source.variables()) {
      ObjectValue value = run.variables().get(variable.irName());
      if (value != null
          && !VolatileReads.isArray(variable)
          && !variable.irName().equals(RepeatedCalls.TIMES)) {
        BitSet bytes = skipped.ofVariable(variable.irName()).bytes();
        words
            .of(variable.type(), value, bytes)
            .ifPresent(text -> values.put("variable " + variable.irName(), new Value(text, bytes)));
      }
    }
    return new StoredResults(values);
  }

  /** An argument is the callee's own, and variables are read as such. */
  private static boolean compared(InputObject object) {
    return switch (object.origin()) {
      case InputObject.Pointee _,
          InputObject.Fixed _,
          InputObject.StubResult _,
          InputObject.StubOutput _ ->
          true;
      case InputObject.Parameter _,
          InputObject.Global _,
          InputObject.InitialVariable _,
          InputObject.StandardInput _,
          InputObject.EnvironmentVariable _ ->
          false;
    };
  }
}
