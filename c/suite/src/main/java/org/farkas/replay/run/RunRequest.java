package org.farkas.replay.run;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.replay.build.NativeProgram;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;

/** Turns an input vector into the message that runs it; the layout is in {@code shared.h}. */
final class RunRequest {
  private final NativeProgram program;
  private final ProgramAddresses symbols;
  private final InputVector inputs;
  private final RunAddresses addresses;

  RunRequest(
      NativeProgram program, ProgramAddresses symbols, InputVector inputs, RunAddresses addresses) {
    this.program = program;
    this.symbols = symbols;
    this.inputs = inputs;
    this.addresses = addresses;
  }

  byte[] message(long timeoutMillis) {
    return writer(timeoutMillis).message();
  }

  MessageWriter writer(long timeoutMillis) {
    return appendTo(new MessageWriter(), timeoutMillis);
  }

  MessageWriter appendTo(MessageWriter message, long timeoutMillis) {
    message.number(timeoutMillis).number(wrapper()).number(resultBytes());
    message.number(addresses.areaBytes());
    List<long[]> pages = addresses.fixedPages();
    message.number(pages.size());
    pages.forEach(range -> message.number(range[0]).number(range[1]));
    writeArguments(message);
    writeStandardInput(message);
    writeObjects(message);
    writeReads(message);
    new StubTables(program, inputs, addresses).write(message);
    message.number(inputs.stop().stubCall()).number(inputs.stop().timer() ? 1 : 0);
    message.number(inputs.failingAllocations().size());
    inputs.failingAllocations().forEach(message::number);
    writeStreams(message);
    writeEnvironment(message);
    return message;
  }

  private long wrapper() {
    String function = inputs.layout().function();
    return symbols
        .wrapper(function)
        .orElseThrow(
            () ->
                DiagnosticException.unsupported(
                    "function-not-callable",
                    program
                        .source()
                        .function(function)
                        .map(FunctionInfo::where)
                        .orElse(SourceSpan.UNKNOWN),
                    "can't run "
                        + function
                        + ": "
                        + program.unsupported().getOrDefault(function, "it has no body"),
                    ""));
  }

  private long resultBytes() {
    long returned =
        program
            .source()
            .function(inputs.layout().function())
            .map(f -> f.type().result().sizeBytes())
            .orElse(0L);
    long bytes = 4 * Long.BYTES + MessageWriter.padded(returned);
    for (InputObject object : addresses.objects()) {
      bytes += MessageWriter.padded(object.sizeBytes());
    }
    for (ProgramAddresses.Place place : symbols.mutableVariables().values()) {
      bytes += Long.BYTES + MessageWriter.padded(place.sizeBytes());
    }
    return bytes;
  }

  private void writeArguments(MessageWriter message) {
    List<Long> arguments = new ArrayList<>();
    for (InputObject object : addresses.objects()) {
      if (object.origin() instanceof InputObject.Parameter parameter) {
        if (parameter.index() != arguments.size()) {
          throw DiagnosticException.internal(
              "parameters-out-of-order", "input objects do not list the parameters in order");
        }
        arguments.add(addresses.address(object));
      }
    }
    message.number(arguments.size());
    arguments.forEach(message::number);
  }

  private void writeEnvironment(MessageWriter message) {
    List<InputObject> variables =
        addresses.objects().stream()
            .filter(object -> object.origin() instanceof InputObject.EnvironmentVariable)
            .toList();
    message.number(variables.size());
    for (InputObject object : variables) {
      String name = ((InputObject.EnvironmentVariable) object.origin()).name() + "\0";
      byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
      message.number(addresses.address(object)).number(bytes.length).block(bytes);
    }
  }

  private void writeStreams(MessageWriter message) {
    List<InputObject> streams = addresses.objects().stream().filter(InputObject::isStream).toList();
    message.number(streams.size());
    streams.forEach(stream -> message.number(addresses.address(stream)));
  }

  private void writeStandardInput(MessageWriter message) {
    byte[] input = inputs.standardInput().orElse(new byte[0]);
    message.number(input.length).block(input);
  }

  private void writeObjects(MessageWriter message) {
    List<InputObject> written =
        addresses.objects().stream()
            .filter(o -> !(o.origin() instanceof InputObject.InitialVariable))
            .toList();
    message.number(written.size());
    for (InputObject object : written) {
      byte[] bytes = memory(inputs.values().get(object.id()));
      message.number(addresses.address(object)).number(bytes.length).block(bytes);
    }
  }

  private byte[] memory(ObjectValue value) {
    byte[] bytes = value.bytes();
    ByteBuffer view = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    for (Map.Entry<Long, PointerTarget> pointer : value.pointers().entrySet()) {
      int offset = Math.toIntExact(pointer.getKey());
      long number = addresses.number(pointer.getValue());
      if (symbols.pointerBytes() == Long.BYTES) {
        view.putLong(offset, number);
      } else {
        view.putInt(offset, (int) number);
      }
    }
    return bytes;
  }

  private void writeReads(MessageWriter message) {
    message.number(addresses.objects().size());
    for (InputObject object : addresses.objects()) {
      message.number(addresses.address(object)).number(object.sizeBytes());
    }
  }
}
