package org.farkas.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the client's lines before the SDK does. The SDK neither cancels calls nor survives a
 * malformed line, so this class does both. Safe for several threads.
 */
@NullMarked
final class Requests {
  /** The member of a call's metadata that tells its handler the id of the request. */
  private static final String ID = "org.farkas/request";

  private static final int PARSE_ERROR = -32700;

  private final ObjectMapper json;
  private final PrintStream replies;
  private final Map<String, Budget> running = new ConcurrentHashMap<>();

  Requests(ObjectMapper json, PrintStream replies) {
    this.json = json;
    this.replies = replies;
  }

  /** Passes lines on until the input ends. */
  void forward(InputStream from, OutputStream to) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(from, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Optional<JsonNode> message = line.isBlank() ? Optional.empty() : parsed(line);
      if (message.isPresent() && isForServer(message.get())) {
        to.write((message.get() + "\n").getBytes(StandardCharsets.UTF_8));
        to.flush();
      }
    }
  }

  private Optional<JsonNode> parsed(String line) {
    try {
      McpSchema.deserializeJsonRpcMessage(new JacksonMcpJsonMapper(json), line);
      return Optional.of(json.readTree(line));
    } catch (IOException | RuntimeException _) {
      ObjectNode reply = json.createObjectNode().put("jsonrpc", "2.0").putNull("id");
      reply.putObject("error").put("code", PARSE_ERROR).put("message", "not a JSON-RPC message");
      synchronized (replies) {
        replies.println(reply);
      }
      return Optional.empty();
    }
  }

  private boolean isForServer(JsonNode message) {
    String method = message.path("method").asText();
    if (method.equals("notifications/cancelled")) {
      Optional.ofNullable(running.get(message.at("/params/requestId").toString()))
          .ifPresent(Budget::cancel);
      return false;
    }
    if (method.equals("tools/call") && message.path("params") instanceof ObjectNode parameters) {
      String id = message.path("id").toString();
      running.put(id, Budget.ofMillis(Long.MAX_VALUE));
      (parameters.path("_meta") instanceof ObjectNode meta ? meta : parameters.putObject("_meta"))
          .put(ID, id);
    }
    return true;
  }

  /** Answers a call, with a budget that the client can cancel. */
  <T> T answer(Map<String, Object> meta, Function<Budget, T> work) {
    String id = String.valueOf(meta.get(ID));
    try {
      return work.apply(running.computeIfAbsent(id, _ -> Budget.ofMillis(Long.MAX_VALUE)));
    } finally {
      running.remove(id);
    }
  }

  void cancelAll() {
    running.values().forEach(Budget::cancel);
  }
}
