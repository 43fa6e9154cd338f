package org.farkas.testcase.observed;

import java.util.List;
import org.farkas.source.CType;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Runs a C++ test natively, and tells what its observers see. One thread at a time. */
@NullMarked
public interface Recorder {
  /** The runs of one test. */
  enum Pass {
    FIRST,
    /** Has other bytes in fresh memory, other times and other random numbers. */
    SECOND,
    /** Ends before the last call. */
    BEFORE,
    /** Frees what the first has leaked. */
    RELEASING,
    /** Like the first, but each floating-point number in fresh memory is NaN. */
    NAN
  }

  /** A pointer in an input object, whose target is observed after the test. */
  record Output(int object, long offsetBytes, CType type) {}

  /**
   * What is recorded.
   *
   * @param lastStep the {@link org.farkas.source.CppEntry#STEP} of the call that ends the set-up
   * @param skipsIdle whether the idle assignments are left out
   */
  record Request(InputVector inputs, long lastStep, boolean skipsIdle, List<Output> outputs) {}

  /** What {@code observer.h} has logged. */
  record Event(String kind, int number, String path, String hex) {}

  /**
   * The events of one run, as far as it got.
   *
   * @param released a bit for each pointer that the run is to free
   */
  List<Event> record(Request request, Pass pass, long released);
}
