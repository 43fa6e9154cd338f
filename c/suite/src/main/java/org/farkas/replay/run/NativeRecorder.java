package org.farkas.replay.run;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.farkas.replay.build.NativeProgram;
import org.farkas.source.observers.OutputPointers;
import org.farkas.testcase.observed.Recorder;
import org.jspecify.annotations.NullMarked;

/** Makes recordings with the program that confirms tests; the layout is in {@code recording.h}. */
@NullMarked
final class NativeRecorder implements Recorder {
  private static final long TIMEOUT_MILLIS = 3_000;

  /** A getter that does not end would cost that time in every test. */
  private static final int MOST_TIMEOUTS = 10;

  private final NativeReplay replay;
  private final NativeProgram program;
  private final ProgramAddresses symbols;
  private int timeouts;

  NativeRecorder(NativeReplay replay, NativeProgram program, ProgramAddresses symbols) {
    this.replay = replay;
    this.program = program;
    this.symbols = symbols;
  }

  @Override
  public List<Event> record(Request request, Pass pass, long released) {
    if (timeouts == MOST_TIMEOUTS) {
      return List.of();
    }
    RunAddresses addresses = new RunAddresses(symbols, request.inputs());
    MessageWriter message =
        new MessageWriter().number(0).number(List.of(Pass.values()).indexOf(pass));
    message.number(request.lastStep()).number(request.skipsIdle() ? 1 : 0).number(released);
    message.number(request.outputs().size());
    for (Output each : request.outputs()) {
      byte[] type = (OutputPointers.spelling(each.type()) + "\0").getBytes(StandardCharsets.UTF_8);
      message.number(
          addresses.address(request.inputs().object(each.object())) + each.offsetBytes());
      message.number(type.length).block(type);
    }
    new RunRequest(program, symbols, request.inputs(), addresses).appendTo(message, TIMEOUT_MILLIS);
    return events(replay.exchange(message.message(), TIMEOUT_MILLIS));
  }

  private List<Event> events(MessageReader answer) {
    timeouts += answer.number() == RunAnswer.TIMED_OUT ? 1 : 0;
    answer.block(2L * Long.BYTES); // the code and the flags
    long words = answer.number();
    answer.block(2L * Long.BYTES); // the time and the size of the results
    answer.words(program.stubs().size());
    ByteBuffer log =
        ByteBuffer.wrap(answer.block(words * Integer.BYTES)).order(ByteOrder.LITTLE_ENDIAN);
    List<Event> events = new ArrayList<>();
    while (log.hasRemaining()) {
      int number = log.getInt();
      String kind = new String(block(log), StandardCharsets.UTF_8);
      String path = new String(block(log), StandardCharsets.UTF_8);
      events.add(new Event(kind, number, path, HexFormat.of().formatHex(block(log))));
    }
    return events;
  }

  private static byte[] block(ByteBuffer log) {
    byte[] bytes = new byte[Objects.checkIndex(log.getInt(), log.capacity())];
    log.get(bytes).position(Math.ceilDiv(log.position(), Integer.BYTES) * Integer.BYTES);
    return bytes;
  }
}
