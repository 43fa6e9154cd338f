package org.farkas.app.campaign;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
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
  /** The environment variable from which the driver reads the cluster's shared secret. */
  static final String SECRET = "FARKAS_SPARK_SECRET";

  static final String NO_AUTHENTICATION =
      "Spark's authentication is off, so anyone who can connect to this machine can fetch the"
          + " sources; turn it on in the cluster and set "
          + SECRET
          + " (see docs/guides/projects-and-ci.md)";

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

  /** A warning if the secret was given on the command line. */
  Optional<String> exposedSecret() {
    return settings.containsKey("spark.authenticate.secret")
        ? Optional.of(
            "other users of this machine can read spark.authenticate.secret on the command line;"
                + " set "
                + SECRET
                + " instead")
        : Optional.empty();
  }

  /** Whether the tasks run on this machine, where the tool already is. */
  boolean local() {
    return master.matches("local(\\[.*)?");
  }
}
