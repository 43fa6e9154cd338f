package org.farkas.strategy.simplify;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.farkas.criteria.Purposes;
import org.farkas.model.RunEnd;
import org.farkas.search.Candidate;
import org.farkas.source.SourceModel;
import org.farkas.testcase.Played;
import org.farkas.testcase.cpp.CppObstacles;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** The tests of a suite that keep only their {@linkplain Purposes purposes} while they shrink. */
@NullMarked
final class Examples {
  private final SourceModel source;
  private final Function<Trace, Observations> relevant;
  private final Purposes<Object> purposes = new Purposes<>();
  private final Set<Integer> numbers = new HashSet<>();
  private final Set<Object> shown = new HashSet<>();

  /** {@code relevant} gives the rows and labels of a trace that the suite is about. */
  Examples(SourceModel source, Function<Trace, Observations> relevant) {
    this.source = source;
    this.relevant = relevant;
  }

  /** Takes a test if any suite can hold it, so that it may stand for others. */
  void offer(Candidate test) {
    if (test.clean()
        && test.faithful()
        && test.run().undefinedOperations() == 0
        && test.run().end().equals(RunEnd.RETURNED)
        && !Played.isIn(test.inputs(), source)
        && !test.inputs().kind().readsVolatile()
        && CppObstacles.of(test.inputs(), test.run()).isEmpty()) {
      numbers.add(test.number());
      shown.addAll(relevant.apply(test.usable()).all());
      changed(test);
    }
  }

  boolean contains(Candidate test) {
    return numbers.contains(test.number());
  }

  void changed(Candidate test) {
    if (contains(test)) {
      purposes.put(test.number(), relevant.apply(test.usable()).all());
    }
  }

  /** What must hold of a simpler version of a test. One without a purpose keeps its path. */
  Predicate<Observations> toShow(Candidate test) {
    Observations path = relevant.apply(test.usable());
    if (!contains(test)) {
      return path::equals;
    }
    Set<Object> purpose =
        Optional.of(purposes.of(test.number())).filter(it -> !it.isEmpty()).orElseGet(path::all);
    return seen -> {
      Set<Object> all = seen.all();
      return all.containsAll(purpose) && shown.containsAll(all);
    };
  }
}
