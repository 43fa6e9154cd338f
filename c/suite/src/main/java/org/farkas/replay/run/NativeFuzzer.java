package org.farkas.replay.run;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.farkas.base.DiagnosticException;
import org.farkas.replay.build.NativeProgram;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.fuzz.Field;
import org.farkas.testcase.fuzz.Fuzzer;
import org.farkas.testcase.fuzz.Image;
import org.farkas.testcase.fuzz.ImageFormat;
import org.jspecify.annotations.NullMarked;

/** Runs the fuzzer of a build for searches; {@code fuzzer.h} reads the request. */
@NullMarked
final class NativeFuzzer implements Fuzzer {
  /** For a run that sleeps. One that computes is stopped by a timer of the child. */
  private static final long TIMEOUT_MILLIS = 5_000;

  private static final int WORD_BYTES = 32;
  private static final int TOTALS_WORDS = 6;

  private final NativeProgram program;
  private final ProgramAddresses symbols;
  private final GoalNumbers goals;
  private final ReplayServer server;
  private final ServerPool pool;
  private boolean closed;

  NativeFuzzer(NativeProgram program, ServerPool pool) {
    this.program = program;
    this.symbols = ProgramAddresses.of(program);
    this.goals = new GoalNumbers(program.source());
    this.server = pool.take(program);
    this.pool = pool;
  }

  @Override
  public Result run(Batch batch) {
    ImageFormat format = batch.format();
    RunAddresses addresses = new RunAddresses(symbols, format.base());
    MessageWriter message =
        new RunRequest(program, symbols, format.base(), addresses).writer(TIMEOUT_MILLIS);
    message.number(1); // the fuzzer, not a batch of distances
    message.number(batch.precondition().flatMap(symbols::wrapper).orElse(0L));
    message.number(addresses.standardInput()).number(batch.randomSeed()).number(batch.workNanos());
    write(format, addresses, message);
    goals.write(batch.wanted(), message);
    message.number(batch.seeds().size());
    batch.seeds().forEach(seed -> message.block(seed.bytes()));
    return read(server.exchange(message.message(), TIMEOUT_MILLIS), format.defaults().sizeBytes());
  }

  private void write(ImageFormat format, RunAddresses addresses, MessageWriter message) {
    List<Long> pool = new ArrayList<>();
    message.number(format.defaults().sizeBytes()).block(format.defaults().bytes());
    message.number(format.blocks().size());
    for (ImageFormat.Block block : format.blocks()) {
      Arrays.stream(numbers(block, addresses, pool)).forEach(message::number);
    }
    message.number(format.fields().size());
    for (Field field : format.fields()) {
      Field.Numbers numbers = field.numbers();
      message.number(field.block());
      message.number(field.bitOffset() / Byte.SIZE).number(field.bitOffset() % Byte.SIZE);
      message.number(numbers.bits()).number(field.strideBytes()).number(code(numbers.kind()));
      message.number(numbers.low()).number(numbers.high());
      message.number(field.capacity()).number(field.lengthOffset());
      message.number(field.lengthOf().orElse(-1) + 1L);
      message.number(pool.size()).number(numbers.usual().size());
      pool.addAll(numbers.usual());
    }
    message.number(pool.size());
    pool.forEach(message::number);
    message.number(format.words().size());
    for (String word : format.words()) {
      byte[] text = word.getBytes(StandardCharsets.ISO_8859_1);
      message.number(Math.min(text.length, WORD_BYTES)).block(Arrays.copyOf(text, WORD_BYTES));
    }
  }

  private static int code(Field.Kind kind) {
    return switch (kind) {
      case UNSIGNED -> 0;
      case SIGNED -> 1;
      case FLOATING -> 2;
      case TEXT -> 3;
    };
  }

  /** The members of a {@code farkas_block}. */
  private long[] numbers(ImageFormat.Block block, RunAddresses addresses, List<Long> pool) {
    IntToLongFunction address = id -> addresses.address(addresses.objects().get(id));
    return switch (block) {
      case ImageFormat.Memory(int offset, int object, int size) ->
          new long[] {0, address.applyAsLong(object), offset, size, 0};
      case ImageFormat.Characters(int offset, int object, int capacity, int length) ->
          new long[] {1, address.applyAsLong(object), offset, capacity, length};
      case ImageFormat.Results(int offset, String stub, int size, int length) ->
          new long[] {2, stub(stub), offset, size, length};
      case ImageFormat.Pointer pointer -> {
        long place = address.applyAsLong(pointer.object()) + pointer.slot().offsetBytes();
        int first = pool.size();
        for (PointerTarget choice : pointer.choices()) {
          pool.add(choice instanceof PointerTarget.Number ? -1 : addresses.number(choice));
        }
        yield new long[] {3, place, pointer.offset(), pointer.choices().size(), first};
      }
    };
  }

  private int stub(String name) {
    int index = program.stubs().indexOf(name);
    if (index < 0) {
      throw DiagnosticException.internal(
          "stub-missing", "the native program has no stub for " + name);
    }
    return index;
  }

  /** The unit may have written over the answer, so nothing in it is taken on trust. */
  private Result read(MessageReader answer, int imageBytes) {
    boolean hung = answer.number() == RunAnswer.TIMED_OUT;
    answer.number(); // the exit code
    answer.number(); // whether the trace is truncated
    long words = answer.number();
    answer.number(); // nanoseconds
    answer.number(); // the size of the results
    int stubs = program.stubs().size();
    answer.words(stubs);
    if (words < TOTALS_WORDS) {
      return new Result(List.of(), 0, 0, 0, hung);
    }
    long workNanos = Math.clamp(answer.number(), 0, TIMEOUT_MILLIS * 1_000_000);
    long runs = answer.number();
    long newEntries = answer.number();
    long findBytes =
        Long.BYTES
            + MessageWriter.padded((long) Integer.BYTES * stubs)
            + MessageWriter.padded(imageBytes);
    List<Find> finds = new ArrayList<>();
    for (long left = (words - TOTALS_WORDS) * Integer.BYTES / findBytes; left > 0; left--) {
      long code = answer.number();
      Ending ending = code == 0 ? Ending.CLEAN : code == 1 ? Ending.FAULTY : Ending.TOO_LONG;
      int[] counts = answer.words(stubs);
      Map<String, Integer> calls = new TreeMap<>();
      for (int i = 0; i < stubs; i++) {
        if (counts[i] > 0) {
          calls.put(program.stubs().get(i), counts[i]);
        }
      }
      finds.add(new Find(new Image(answer.block(imageBytes)), ending, calls));
    }
    return new Result(finds, runs, newEntries, workNanos, hung);
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      server.exchange(new MessageWriter().number(0).message(), 0); // frees the corpus
      pool.giveBack(program, server);
    } catch (DiagnosticException _) {
      server.close();
    }
  }
}
