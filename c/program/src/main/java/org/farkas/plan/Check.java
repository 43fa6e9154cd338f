package org.farkas.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.exec.observe.Accesses;
import org.farkas.model.RunEnd;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;

/** One thing that a test asserts. Objects are named by their ids in the test's inputs. */
public sealed interface Check {
  /** Whether a run certainly breaks the check. What is not known of the run breaks none. */
  boolean failsIn(Outcome run);

  record ErrorNumber(int expected) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.details().filter(end -> end.accesses().errorNumber() != expected).isPresent();
    }
  }

  /** The writes to device registers, in their order. */
  record Writes(List<Accesses.Write> expected) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.details().filter(end -> !end.accesses().registers().equals(expected)).isPresent();
    }
  }

  /** The call returns, exits with a status, ends with a signal, or is stopped by the test. */
  record Ends(RunEnd end) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return !run.end().equals(end);
    }
  }

  record Result(ObservedValue expected) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.result().filter(expected::differsFrom).isPresent();
    }
  }

  /** The contents of an input object after the call. */
  record State(InputObject object, ObservedValue expected) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.object(object).filter(expected::differsFrom).isPresent();
    }
  }

  /** The contents of a C++ variable, which a test reads through the observers of its class. */
  record Variable(String name, ObservedValue expected) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.variable(name).filter(expected::differsFrom).isPresent();
    }
  }

  /** Memory that is no input, and that a checked pointer points to: a heap block or a literal. */
  record Pointee(int object, Contents expected) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.details()
          .filter(end -> ObservedValue.differ(expected, end.objects().get(object)))
          .isPresent();
    }
  }

  record Freed(int object) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.details().filter(end -> !end.freed().contains(object)).isPresent();
    }
  }

  /** At most so many of the blocks that the run has allocated are left. */
  record LiveBlocks(int most) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.details().filter(end -> end.liveBlocks() > most).isPresent();
    }
  }

  /** The text on standard output, with one char for each byte. */
  record Output(String text) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      return run.printed().filter(other -> !other.equals(text)).isPresent();
    }
  }

  /** A command is called so often, and the first calls have these arguments, in this order. */
  record Command(String stub, int count, List<ObservedCall> first) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      List<ObservedCall> made = run.callsOf(stub);
      return run.callCounts().getOrDefault(stub, 0) != count
          || IntStream.range(0, Math.min(first.size(), made.size()))
              .anyMatch(i -> argumentsDiffer(first.get(i), made.get(i)));
    }
  }

  /**
   * The first calls of some commands are made in this order.
   *
   * @param first the stub of each call
   */
  record Order(Set<String> commands, List<String> first) implements Check {
    /** Also in expect_order.c. */
    static final int MAX_CALLS = 16;

    static Optional<Order> of(Set<String> commands, Outcome run) {
      return run.callOrder()
          .map(all -> all.stream().filter(commands::contains).limit(MAX_CALLS).toList())
          .map(first -> new Order(commands, first));
    }

    @Override
    public boolean failsIn(Outcome run) {
      return of(commands, run).filter(other -> !other.first.equals(first)).isPresent();
    }
  }

  /** A query is called with each of these lists of arguments, in any order and however often. */
  record Query(String stub, List<ObservedCall> calls) implements Check {
    @Override
    public boolean failsIn(Outcome run) {
      List<ObservedCall> made = run.callsOf(stub);
      return calls.stream()
          .filter(call -> !call.values().isEmpty())
          .anyMatch(call -> made.stream().allMatch(other -> argumentsDiffer(call, other)));
    }
  }

  private static boolean argumentsDiffer(ObservedCall one, ObservedCall other) {
    return one.values().keySet().stream()
        .anyMatch(
            i ->
                ObservedValue.differ(one.values().get(i), other.values().get(i))
                    || ObservedValue.differ(one.pointees().get(i), other.pointees().get(i)));
  }
}
