package org.farkas.app.campaign;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * What the user says about a campaign.
 *
 * @param settings Spark's configuration, by key
 */
@NullMarked
public record SparkOptions(String master, Map<String, String> settings) {
  private static final String STANDALONE = "spark://";
  private static final int CONNECT_MILLIS = 10_000;

  /**
   * Checks that a standalone master listens; Spark would take a minute to give up.
   *
   * @throws DiagnosticException if none does
   */
  void requireMaster() {
    if (master.startsWith(STANDALONE)
        && Stream.of(master.substring(STANDALONE.length()).split(",", -1))
            .noneMatch(SparkOptions::listens)) {
      throw DiagnosticException.resources(
          "spark-failed",
          "no Spark master answers at " + master,
          "check the host and the port, and that the master runs");
    }
  }

  private static boolean listens(String address) {
    int colon = address.lastIndexOf(':');
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(
              address.substring(0, Math.max(0, colon)),
              Integer.parseInt(address.substring(colon + 1))),
          CONNECT_MILLIS);
      return true;
    } catch (IOException | IllegalArgumentException _) {
      return false;
    }
  }

  /** Whether the tasks run on this machine, where the tool already is. */
  boolean local() {
    return master.matches("local(\\[.*)?");
  }
}
