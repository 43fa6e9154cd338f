package org.farkas.cli.mcp;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpSyncServer;
import io.modelcontextprotocol.server.McpSyncServerExchange;
import io.modelcontextprotocol.server.transport.StdioServerTransportProvider;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.farkas.app.questions.Answers;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.job.CrashReport;
import org.farkas.job.Version;
import org.jspecify.annotations.NullMarked;

/** Serves the tools until the client closes the input, or the user interrupts. */
@NullMarked
public final class ToolServer {
  private static final long PROGRESS_MILLIS = 2_000;
  private static final long POLL_MILLIS = 200;

  private final Tools tools;
  private final Requests requests;
  private final McpJsonMapper json;

  private ToolServer(Tools tools, PrintStream out) {
    ObjectMapper mapper = new ObjectMapper();
    this.tools = tools;
    this.requests = new Requests(mapper, out);
    this.json = new JacksonMcpJsonMapper(mapper);
  }

  /** Returns when the running call has ended too. */
  public static void serve(InputStream in, PrintStream out, Tools tools, Budget whole) {
    try {
      new ToolServer(tools, out).serve(in, out, whole);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void serve(InputStream in, PrintStream out, Budget whole)
      throws IOException, InterruptedException {
    Pipe pipe = Pipe.open();
    var server =
        McpServer.sync(
                new StdioServerTransportProvider(json, Channels.newInputStream(pipe.source()), out))
            .jsonMapper(json)
            .serverInfo("farkas", Version.text())
            .instructions(
                "Finds test inputs, proves code unreachable and compares versions, for C, C++ and"
                    + " Java. No tool edits the project, but each may run its build.")
            .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build());
    Tools.ALL.forEach(it -> server.toolCall(it, this::call));
    McpSyncServer running = server.build();
    Thread reader = Thread.ofPlatform().daemon().start(() -> forward(in, pipe));
    while (reader.isAlive() && !whole.cancelled()) {
      reader.join(POLL_MILLIS);
    }
    requests.cancelAll();
    tools.awaitCall();
    running.close();
  }

  private void forward(InputStream in, Pipe pipe) {
    try {
      requests.forward(in, Channels.newOutputStream(pipe.sink()));
    } catch (IOException e) {
      DebugLog.failure("reading the client's messages", e);
    }
  }

  private CallToolResult call(McpSyncServerExchange client, CallToolRequest request) {
    AtomicReference<String> status = new AtomicReference<>("waiting");
    AtomicInteger reports = new AtomicInteger();
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      if (request.progressToken() != null) {
        var _ =
            timer.scheduleWithFixedDelay(
                () ->
                    client.progressNotification(
                        McpSchema.ProgressNotification.builder(
                                request.progressToken(), reports.incrementAndGet())
                            .message(status.get())
                            .build()),
                POLL_MILLIS,
                PROGRESS_MILLIS,
                TimeUnit.MILLISECONDS);
      }
      return requests.answer(request.meta(), budget -> result(request, budget, status::set));
    }
  }

  private CallToolResult result(CallToolRequest request, Budget budget, Consumer<String> statuses) {
    try {
      String answer =
          Answers.json(
              tools.call(
                  request.name(),
                  Objects.requireNonNullElse(request.arguments(), Map.of()),
                  budget,
                  statuses));
      return CallToolResult.builder()
          .structuredContent(json, answer)
          .addTextContent(answer)
          .build();
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      String problem =
          budget.cancelled()
              ? "the call was cancelled"
              : CrashReport.of(e, List.of("mcp", request.name())).printed("error");
      return CallToolResult.builder().isError(true).addTextContent(problem).build();
    }
  }
}
