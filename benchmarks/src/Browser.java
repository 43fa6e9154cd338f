import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Headless Chromium, through the WebDriver protocol. It resolves no host names. */
@NullMarked
final class Browser implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> FLAGS =
      List.of(
          "--headless",
          "--no-sandbox",
          "--disable-gpu",
          "--window-size=1400,900",
          "--host-resolver-rules=MAP * ~NOTFOUND");

  /** The second frame starts when the first one has been laid out and painted. */
  private static final String FIRST_FRAME =
      "requestAnimationFrame(() => requestAnimationFrame(() => arguments[0](performance.now())))";

  private final HttpClient http =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final Process driver;
  private final String session;

  Browser() throws IOException, InterruptedException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    driver = new ProcessBuilder("chromedriver", "--port=" + port).redirectErrorStream(true).start();
    // It accepts connections once it has said so.
    if (driver.inputReader().lines().noneMatch(line -> line.contains("started successfully"))) {
      throw new IOException("chromedriver did not start");
    }
    String sessions = "http://127.0.0.1:" + port + "/session";
    Map<String, Object> options = Map.of("goog:chromeOptions", Map.of("args", FLAGS));
    JsonNode started = post(sessions, Map.of("capabilities", Map.of("alwaysMatch", options)));
    session = sessions + "/" + started.path("sessionId").asText();
  }

  /** The time from the start of a navigation until the page is loaded and painted. */
  long openMillis(Path page) throws IOException, InterruptedException {
    post(session + "/url", Map.of("url", "about:blank"));
    post(session + "/url", Map.of("url", page.toUri().toString()));
    return post(session + "/execute/async", Map.of("script", FIRST_FRAME, "args", List.of()))
        .asLong();
  }

  private JsonNode post(String address, Map<String, Object> body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address))
            .version(HttpClient.Version.HTTP_1_1)
            .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException("chromedriver: " + response.body());
    }
    return JSON.readTree(response.body()).path("value");
  }

  @Override
  public void close() {
    driver.descendants().forEach(ProcessHandle::destroy);
    driver.destroy();
    http.close();
  }
}
