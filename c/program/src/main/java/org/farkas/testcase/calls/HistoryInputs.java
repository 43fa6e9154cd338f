package org.farkas.testcase.calls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.cpp.CallHistory;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** The values of one {@link CallHistory} in an input vector. */
@NullMarked
public record HistoryInputs(CallHistory history, InputVector inputs) implements CallList {
  /**
   * The call at one position.
   *
   * @param counting whether its {@link CallHistory#counter} counts the repetitions
   */
  public record Made(int position, CppCall call, int times, boolean counting) {}

  /** Empty if the step makes at most one call. */
  public static Optional<HistoryInputs> of(CppArgument.Step step, InputVector inputs) {
    return CallHistory.of(step, index -> parameter(inputs, index).elementType())
        .map(history -> new HistoryInputs(history, inputs));
  }

  /** The object of an entry's parameter. */
  public static InputObject parameter(InputVector inputs, int index) {
    return inputs.layout().objects().stream()
        .filter(each -> each.origin() instanceof InputObject.Parameter it && it.index() == index)
        .findFirst()
        .orElseThrow();
  }

  /** The number of positions before the end of the sequence. */
  @Override
  public int size() {
    int size = 0;
    while (size < history.length() && choice(size).isPresent()) {
      size++;
    }
    return size;
  }

  /** The calls that the entry makes, unless the compiler has refused them. */
  public List<Made> made() {
    List<Made> made = new ArrayList<>();
    Set<Integer> used = new HashSet<>();
    int total = 0;
    for (int position = 0, size = size(); position < size; position++) {
      CppCall call = choice(position).orElseThrow();
      int given = times(position);
      int times =
          given == 0 || total + Math.abs(given) > CallHistory.MOST_CALLS ? 1 : Math.abs(given);
      total += times;
      if (!CallHistory.isSingleUse(call)) {
        boolean counting = given < 0 && times > 1 && history.counter(call).isPresent();
        made.add(new Made(position, call, times, counting));
      } else if (used.add(call.id())) {
        made.add(new Made(position, call, 1, false));
      }
    }
    return made;
  }

  /** The element of the row of repetitions. */
  public int times(int position) {
    return (short) get(history.times(), position);
  }

  private Optional<CppCall> choice(int position) {
    return history.step().chosen(get(history.calls(), position));
  }

  /** The bits of an element of a row. */
  public long get(int row, int position) {
    InputObject object = parameter(inputs, row);
    int bits = bits(object);
    return inputs.values().get(object.id()).bits((long) position * bits, bits);
  }

  /** The same with another element in a row. */
  public HistoryInputs with(int row, int position, long value) {
    InputObject object = parameter(inputs, row);
    int bits = bits(object);
    ObjectValue changed =
        inputs.values().get(object.id()).withBits((long) position * bits, bits, value);
    return new HistoryInputs(history, inputs.withValue(object.id(), changed));
  }

  @Override
  public int count(int position) {
    return Math.max(1, Math.abs(times(position)));
  }

  /** A call that counts its repetitions in an argument may have to go on doing so. */
  @Override
  public List<CallList> repeating(int position, int count) {
    if (count == 1) {
      return List.of(withTimes(position, 0));
    }
    CallList plain = withTimes(position, count);
    return times(position) < 0 ? List.of(plain, withTimes(position, -count)) : List.of(plain);
  }

  /** The last earlier call of the same method gets the repetitions. */
  @Override
  public List<CallList> joining(int position) {
    for (int earlier = position - 1; earlier >= 0; earlier--) {
      if (choice(earlier).equals(choice(position))) {
        int both = Math.min(count(earlier) + count(position), CallHistory.MOST_CALLS);
        HistoryInputs rest = without(position, position + 1);
        return List.of(rest.withTimes(earlier, both), rest.withTimes(earlier, -both));
      }
    }
    return List.of();
  }

  private HistoryInputs withTimes(int position, int times) {
    return with(history.times(), position, times & 0xffff);
  }

  @Override
  public HistoryInputs without(int from, int to) {
    InputVector result = inputs;
    for (int row :
        Stream.concat(Stream.of(history.calls()), history.parallel().stream()).toList()) {
      InputObject object = parameter(inputs, row);
      int size = bits(object) / Byte.SIZE;
      byte[] bytes = inputs.values().get(object.id()).bytes();
      System.arraycopy(bytes, to * size, bytes, from * size, bytes.length - to * size);
      Arrays.fill(bytes, bytes.length - (to - from) * size, bytes.length, (byte) 0);
      result = result.withValue(object.id(), new ObjectValue(bytes, new TreeMap<>()));
    }
    return new HistoryInputs(history, result);
  }

  private int bits(InputObject row) {
    return (int) row.sizeBytes() / history.length() * Byte.SIZE;
  }
}
