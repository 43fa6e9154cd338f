package org.farkas.replay.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.farkas.replay.build.NativeProgram;
import org.farkas.testcase.DistanceRunner;
import org.jspecify.annotations.NullMarked;

/** Runs batches on a build for searches; the protocol is in {@code batch.h}. */
@NullMarked
final class NativeDistances implements DistanceRunner {
  private static final long TIMEOUT_MILLIS = 1_000;

  /** Each crash costs a process, so the rest of a batch is given up after so many. */
  private static final int MAX_CRASHES = 24;

  private static final int MAX_CANDIDATES = 2_048;

  private final NativeProgram program;
  private final ProgramAddresses symbols;
  private final ReplayServer server;

  NativeDistances(NativeProgram program, ServerPool pool) {
    this.program = program;
    this.symbols = ProgramAddresses.of(program);
    this.server = pool.take(program);
  }

  @Override
  public Distances run(Batch batch, List<long[]> candidates) {
    List<double[]> distances = new ArrayList<>(candidates.size());
    int crashes = 0;
    long marks = 0;
    while (distances.size() < candidates.size() && crashes < MAX_CRASHES) {
      int end = Math.min(candidates.size(), distances.size() + MAX_CANDIDATES);
      MessageReader answer =
          server.exchange(
              request(batch, candidates.subList(distances.size(), end)), TIMEOUT_MILLIS);
      boolean hung = answer.number() == RunAnswer.TIMED_OUT;
      marks += read(answer, batch.outcomes().size(), end, distances);
      crashes += hung ? MAX_CRASHES : distances.size() < end ? 1 : 0;
    }
    double[] unreached = new double[batch.outcomes().size()];
    Arrays.fill(unreached, Double.POSITIVE_INFINITY);
    distances.addAll(Collections.nCopies(candidates.size() - distances.size(), unreached));
    return new Distances(distances, crashes, marks);
  }

  private byte[] request(Batch batch, List<long[]> candidates) {
    RunAddresses addresses = new RunAddresses(symbols, batch.base());
    MessageWriter message =
        new RunRequest(program, symbols, batch.base(), addresses).writer(TIMEOUT_MILLIS);
    message.number(0); // not the fuzzer
    message.number(batch.precondition().flatMap(symbols::wrapper).orElse(0L));
    message.number(batch.forced() ? 1 : 0).number(batch.outcomes().size());
    for (Outcome outcome : batch.outcomes()) {
      switch (outcome) {
        case OfCondition(int id, boolean value) ->
            message.number(2L * id + (value ? 1 : 0)).number(0).number(0);
        case OfSwitch(int id, long low, long high) -> message.number(~id).number(low).number(high);
      }
    }
    message.number(batch.cells().size());
    for (DistanceRunner.Cell cell : batch.cells()) {
      message
          .number(addresses.address(batch.base().object(cell.object())) + cell.offsetBytes())
          .number(cell.sizeBytes());
    }
    message.number(addresses.standardInput());
    message.number(candidates.size());
    for (long[] candidate : candidates) {
      for (long bits : candidate) {
        message.number(bits);
      }
    }
    return message.message();
  }

  /** Adds the distances of an answer, up to {@code end} in all, and returns its number of marks. */
  private long read(MessageReader answer, int outcomes, int end, List<double[]> distances) {
    answer.number(); // the exit code
    answer.number(); // whether the trace is truncated
    long numbers = answer.number() / 2;
    answer.number(); // nanoseconds
    answer.number(); // the size of the results
    answer.words(program.stubs().size());
    long marks = numbers > 0 ? answer.number() & 0xffff_ffffL : 0;
    for (long left = numbers - 1; left >= outcomes && distances.size() < end; left -= outcomes) {
      double[] row = new double[outcomes];
      for (int i = 0; i < outcomes; i++) {
        double distance = Double.longBitsToDouble(answer.number());
        row[i] = Double.isNaN(distance) ? Double.POSITIVE_INFINITY : distance;
      }
      distances.add(row);
    }
    return marks;
  }

  @Override
  public void close() {
    server.close();
  }
}
