package org.farkas.jvm.agent;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.agent.fakes.PartCall;
import org.farkas.jvm.agent.fakes.Style;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What Farkas and a child JVM tell each other. */
@NullMarked
public final class Messages {
  private Messages() {}

  /**
   * The first message to a child.
   *
   * @param classes by binary name, the instrumented classes under test
   * @param tests by binary name, the compiled test classes; empty for a search
   * @param probeOffsets by internal class name, the number of its first JaCoCo probe
   * @param clockShiftMillis added to every reading of the clock
   */
  public record Setup(
      List<String> classPath,
      String topClass,
      Map<String, byte[]> classes,
      Map<String, byte[]> tests,
      Map<String, Integer> probeOffsets,
      int edges,
      List<SwitchKeys> switches,
      long clockShiftMillis) {}

  /** For each key of a switch, its edge. The first edge is that of the default label. */
  public record SwitchKeys(int firstEdge, List<Integer> keys, List<Integer> edges) {}

  /** The answer to {@link Setup}. No code of the subject has run yet. */
  public record Ready(List<String> missingProtection) {}

  /** What a {@link Call} does. */
  public enum Kind {
    CONSTRUCTOR,
    METHOD,
    GET_FIELD,
    SET_FIELD,
    /** An array of the class {@code owner}. */
    ARRAY,
    /** A new collection or map; the arguments of a map alternate between key and value. */
    CONTAINER,
    CLASS,
    /**
     * A fake. The first line of {@code name} is its {@link Style}; for a subclass, the methods that
     * it overrides follow.
     */
    FAKE
  }

  /**
   * One statement. Arguments are boxed primitives, strings, null or {@link Slot}s.
   *
   * @param parts a line for each part, as {@link PartCall#parse} reads it; their values are the
   *     last arguments
   */
  public record Call(
      Kind kind,
      String owner,
      String name,
      String descriptor,
      String parts,
      List<@Nullable Object> arguments) {}

  /** The result of an earlier call. */
  public record Slot(int index) {}

  /**
   * Runs a candidate test.
   *
   * @param fuel the number of loop iterations and calls after which it is stopped
   * @param observers -1 for no snapshots; else the index from which calls may fail without ending
   *     the run
   */
  public record Run(List<Call> calls, long fuel, int observers) {}

  /**
   * A {@link Run} or {@link RunTest} on the mutated build, with one mutant active. A test gets
   * freshly loaded classes, so it sees no state of other runs.
   */
  public record Mutated(int mutant, Record request) {
    /** No mutant is active, and the result tells which ones the run reaches and infects. */
    public static final int ORIGINAL = -1;
  }

  /**
   * Several {@link Run}s, {@link RunTest}s or {@link Mutated} ones. A crash may lose the answers to
   * earlier ones.
   */
  public record Batch(List<? extends Record> requests) {}

  /** Runs a method of a compiled test class. */
  public record RunTest(String className, String method, long fuel) {}

  /** Runs what the tests so far have left for the end of the process. */
  public record EndOfSuite(long fuel) {}

  /** The edges whose distances are reported from now on. There is no answer. */
  public record Wanted(BitSet edges) {}

  /** The last message of a JVM that ends because its run does not. */
  public record Halted(Result result) {}

  /** How a run ended. */
  public enum End {
    RETURNED,
    THREW,
    /** A call could not be made, such as one on a null result. */
    INVALID,
    /** The run did something that no test may do; the detail says what. */
    STOPPED,
    /** The JVM died. */
    CRASHED
  }

  /** A stack frame. */
  public record Frame(String className, String method, int line) {}

  /**
   * An exception that ended a run.
   *
   * @param explicit whether a {@code throw} statement or precondition check of the subject raised
   *     it
   * @param fromNull whether it or a cause stems from a null that the project does not check for
   * @param frames those in the classes under test and the test classes, innermost first
   */
  public record Thrown(
      String type, String message, boolean explicit, boolean fromNull, List<Frame> frames) {}

  /** The closest that a run came to taking an edge, with the operands at that moment. */
  public record Comparison(
      int edge, double distance, @Nullable Object left, @Nullable Object right) {}

  /** What a test can assert of a value. */
  public record Snapshot(Form form, @Nullable Object value) {
    /** How {@code value} describes the original. */
    public enum Form {
      NULL,
      /** A boxed primitive or a string. */
      LITERAL,
      /** The binary name of a class and the name of its constant, in a list. */
      ENUM,
      /**
       * The name of a {@link Snapshots.Shape}, that of the class, and the snapshots of the parts.
       */
      ELEMENTS,
      /** The name of the class, and the result of {@code toString()}. */
      TEXT,
      /** As {@link #ELEMENTS}, but with only the number of the parts. */
      SIZE,
      /** The index of an earlier call with the identical result. */
      SAME,
      /** The name of the class. */
      NOT_NULL,
      /** The call was not made or did not return. */
      NONE
    }
  }

  /**
   * The answer to {@link Run} and {@link RunTest}.
   *
   * @param completed the number of calls that returned
   * @param thrown what ended the run, or what a test that passed expected
   * @param probes JaCoCo's probes that were hit
   * @param faults the edges of the operations that raised an exception, caught or not
   * @param present the calls with a result other than null
   * @param telling the calls with a result other than null, false or zero
   * @param seen strings and numbers that the run compared or returned; as text snapshots, the
   *     regular expressions of the class
   * @param results snapshots of each result right after its call
   * @param finalStates snapshots of each result before the first observer
   * @param printed the start of what its calls wrote to standard output, if it has observers
   * @param staticWrites the static state that it changed: the fields on the path to each change, as
   *     {@code class#field}, and the names of the {@link ContainerKind}s on that path
   */
  public record Result(
      End end,
      String detail,
      int completed,
      @Nullable Thrown thrown,
      BitSet probes,
      BitSet faults,
      BitSet present,
      BitSet telling,
      List<Comparison> comparisons,
      List<Object> seen,
      List<Snapshot> results,
      List<Snapshot> finalStates,
      List<String> staticWrites,
      List<FakeCalls> fakeCalls,
      String printed,
      List<SideEffect> toleratedEffects,
      long ticks) {

    /** A run of which nothing is known but its end. */
    public static Result lost(End end, String detail) {
      return lost(end, detail, 0);
    }

    static Result lost(End end, String detail, int completed) {
      return new Result(
          end,
          detail,
          completed,
          null,
          new BitSet(),
          new BitSet(),
          new BitSet(),
          new BitSet(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          "",
          List.of(),
          0);
    }
  }
}
