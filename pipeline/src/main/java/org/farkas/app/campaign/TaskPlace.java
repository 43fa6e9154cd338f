package org.farkas.app.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.job.UserInterface;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.QueuedFile;
import org.jspecify.annotations.NullMarked;

/**
 * Where a task runs. The mirror is a folder on the executor in which each file of the driver stands
 * under its absolute path. So all relative paths in results are those of a local run.
 */
@NullMarked
public record TaskPlace(Path mirror, TaskOrder order, UserInterface user) {
  /** The copy of a path of the driver. */
  public Path of(String absolute) {
    return Path.of(mirror.toString(), absolute);
  }

  /** The driver's name for an absolute path of this machine. */
  public Path onDriver(Path path) {
    return path.startsWith(mirror)
        ? Path.of("/" + path.toString().substring(mirror.toString().length()))
        : path;
  }

  public long weight() {
    return order.weight();
  }

  /** The module's time. A total budget in real time is divided here, since tasks share no clock. */
  public QueuedFile file(ProjectOptions options) {
    Budget endless = Budget.ofMillis(Long.MAX_VALUE);
    if (options.deterministic() || options.totalMillis().isEmpty()) {
      return options.queue(endless, order.totalWeight()).add(weight(), 0);
    }
    double share = (double) weight() / Math.max(1, order.totalWeight());
    return options
        .withTotalMillis((long) (share * options.totalMillis().getAsLong()))
        .queue(endless, weight())
        .add(weight(), 0);
  }

  /** The error for an executor that is not like the driver. */
  public static DiagnosticException differs(String how) {
    String host;
    try {
      host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException _) {
      host = "an unknown host";
    }
    return DiagnosticException.resources(
        "spark-executor-differs",
        "the executor on %s %s".formatted(host, how),
        "give executors the driver's compiler, and its headers outside the project; then run the"
            + " same command again");
  }
}
