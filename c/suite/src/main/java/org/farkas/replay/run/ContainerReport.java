package org.farkas.replay.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the kernel lets the run-time put around user code, as tried in a child process.
 *
 * @param landlock no files, no TCP, no signals to others
 * @param seccomp only the system calls of a computing process
 * @param limits bounded memory, time and files
 * @param landlockVersion the newest whose features the kernel accepts, 0 for none
 */
public record ContainerReport(
    boolean landlock, boolean seccomp, boolean limits, int landlockVersion) {
  static final int LANDLOCK_BIT = 1;
  static final int SECCOMP_BIT = 2;
  static final int LIMITS_BIT = 4;
  static final int REQUIRED_BITS = SECCOMP_BIT | LIMITS_BIT;

  static ContainerReport of(long bits, long landlockVersion) {
    return new ContainerReport(
        (bits & LANDLOCK_BIT) != 0,
        (bits & SECCOMP_BIT) != 0,
        (bits & LIMITS_BIT) != 0,
        (int) landlockVersion);
  }

  /** Whether C and C++ are contained. Their seccomp filters deny all that Landlock does. */
  public boolean sufficient() {
    return seccomp && limits;
  }

  /** What to tell the user if code runs although a part is missing. */
  public Optional<String> note() {
    if (missing().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the code under test runs without "
            + String.join(", ", missing())
            + (sufficient()
                ? "; seccomp denies it files, sockets and signals to other processes"
                : ""));
  }

  /** Names of the parts that are missing. */
  public List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (!landlock) {
      missing.add("Landlock");
    }
    if (!seccomp) {
      missing.add("seccomp filters");
    }
    if (!limits) {
      missing.add("resource limits");
    }
    return missing;
  }
}
