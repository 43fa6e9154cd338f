package org.farkas.jvm.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The surroundings of a child JVM. What a delivered test asserts holds in all of them. */
@NullMarked
public enum Environment {
  SEARCH("UTC", "en", "US", 0),
  EAST("Pacific/Chatham", "en", "GB", 0),
  /**
   * Its clock is ahead in every field, from the year to the millisecond. It can also vary a run:
   * see {@link ChildJvm#vary}.
   */
  WEST("Pacific/Honolulu", "de", "DE", Duration.parse("P403DT7H23M31.5S").toMillis()),
  /** The east, on a small machine. Stored suites need not pass in it, or in those that follow. */
  SMALL(EAST.timeZone, EAST.language, EAST.country, EAST.clockShiftMillis),
  /** The same, with fixed hash codes of enum constants. */
  HASHED(EAST.timeZone, EAST.language, EAST.country, EAST.clockShiftMillis),
  /**
   * The west, on a large machine, with those hash codes and hash tables in reverse order. Its
   * locale is one that code hardly names, so that a named one can be told from the default.
   */
  REHASHED(WEST.timeZone, WEST.language, "LU", WEST.clockShiftMillis);

  private final String timeZone;
  private final String language;
  private final String country;
  private final long clockShiftMillis;

  Environment(String timeZone, String language, String country, long clockShiftMillis) {
    this.timeZone = timeZone;
    this.language = language;
    this.country = country;
    this.clockShiftMillis = clockShiftMillis;
  }

  public long clockShiftMillis() {
    return clockShiftMillis;
  }

  /** A JVM with any of them starts more slowly. */
  List<JdkPatch> patches() {
    return switch (this) {
      case SEARCH, EAST, SMALL -> List.of();
      case WEST -> List.of(JdkPatch.AMBIENT_READS);
      case HASHED -> List.of(JdkPatch.ENUM_HASHES);
      case REHASHED -> List.of(JdkPatch.values());
    };
  }

  /** Empty for the machine that runs Farkas. */
  Optional<SimulatedMachine> machine() {
    return switch (this) {
      case SEARCH, EAST, WEST -> Optional.empty();
      case SMALL, HASHED -> Optional.of(SimulatedMachine.SMALL);
      case REHASHED -> Optional.of(SimulatedMachine.LARGE);
    };
  }

  /** Identity hash codes, which repeat from JVM to JVM, come from another generator in the west. */
  List<String> options() {
    return List.of(
        "-Duser.timezone=" + timeZone,
        "-Duser.language=" + language,
        "-Duser.country=" + country,
        "-XX:+UnlockExperimentalVMOptions",
        "-XX:hashCode=" + (this == WEST || this == REHASHED ? 0 : 5));
  }
}
