package org.farkas.library.engine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.farkas.base.Activity;
import org.farkas.base.ChildProcess;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.base.FullDisk;
import org.farkas.base.json.RecordJson;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/** A running program of {@link LibraryProgram#engine}, which answers one command at a time. */
@NullMarked
final class EngineProcess implements AutoCloseable {
  /** The engine writes this to standard error once it has written an answer to its file. */
  private static final String DONE = "@done";

  /** It writes this when its file is full, and then waits for an empty line. */
  private static final String MORE = "@more";

  private static final String ENDED = "@ended";
  private static final long MARGIN_MILLIS = 60_000;
  private static final long POLL_MILLIS = 200;
  private static final int MAX_ERROR_LINES = 100;

  private final Process process;
  private final Path output;
  private final Writer commands;
  private final BlockingQueue<String> signals = new LinkedBlockingQueue<>();
  private final List<String> errors = Collections.synchronizedList(new ArrayList<>());

  /** The messages of one answer. Each line is an object with one field, which names its kind. */
  record Answer(List<String> lines) {
    <T extends Record> Stream<T> all(String kind, Class<T> type) {
      String start = "{\"" + kind + "\":";
      return lines.parallelStream()
          .filter(it -> it.startsWith(start) && it.endsWith("}}"))
          .map(it -> RecordJson.parse(it.substring(start.length(), it.length() - 1), type))
          .toList()
          .stream();
    }

    <T extends Record> T one(String kind, Class<T> type) {
      return all(kind, type)
          .findFirst()
          .orElseThrow(() -> LibraryProgram.failure("its search gives no answer"));
    }
  }

  EngineProcess(Path program, EngineProtocol.Request request) throws IOException {
    this.output = Files.writeString(program.resolveSibling("output"), "");
    ProcessBuilder builder =
        ChildProcess.builder(List.of(program.toString()))
            .directory(program.resolveSibling("").toFile())
            .redirectInput(ProcessBuilder.Redirect.PIPE)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().put("LC_ALL", "C");
    this.process = ChildProcess.start(builder);
    this.commands = process.outputWriter(StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().start(this::readErrors);
    ask(request, 0);
  }

  private void readErrors() {
    try (BufferedReader lines = process.errorReader(StandardCharsets.ISO_8859_1)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.equals(DONE) || line.equals(MORE)) {
          signals.add(line);
        } else if (!line.isEmpty() && errors.size() < MAX_ERROR_LINES) {
          errors.add(line);
        }
      }
    } catch (IOException e) {
      DebugLog.failure("reading the messages of the search", e);
    }
    signals.add(ENDED);
  }

  /** The command may take about so long. */
  Answer ask(Record command, long millis) {
    try (var _ = Activity.SEARCH.start()) {
      List<String> lines = new ArrayList<>();
      send(RecordJson.line(command));
      while (take(lines, millis).equals(MORE)) {
        send("");
      }
      return new Answer(lines);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(output, e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw LibraryProgram.failure("the run was interrupted");
    }
  }

  /** Waits for a signal, and moves the messages before it to a list. */
  private String take(List<String> lines, long millis) throws IOException, InterruptedException {
    String signal = null;
    for (long waited = 0;
        signal == null && waited < millis + MARGIN_MILLIS;
        waited += POLL_MILLIS) {
      Deadline.check();
      signal = signals.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
    if (signal == null || signal.equals(ENDED)) {
      if (FullDisk.isFull(output)) {
        throw FullDisk.failure(output.resolveSibling(""), FullDisk.SCRATCH_ADVICE);
      }
      throw LibraryProgram.failure(
          "its search cannot run: " + (signal == null ? "it takes too long" : cause()));
    }
    lines.addAll(Files.readAllLines(output, StandardCharsets.ISO_8859_1));
    Files.writeString(output, "");
    return signal;
  }

  private void send(String line) {
    try {
      commands.write(line + "\n");
      commands.flush();
    } catch (IOException e) {
      // The engine has ended, and its messages say why.
      DebugLog.failure("writing to the search", e);
    }
  }

  private String cause() throws InterruptedException, IOException {
    int exitCode = process.waitFor();
    Files.readAllLines(output, StandardCharsets.ISO_8859_1).stream()
        .filter(it -> !it.isEmpty() && !it.startsWith("{"))
        .forEach(errors::add);
    return errors.isEmpty() ? "exit code " + exitCode : errors.getLast();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
