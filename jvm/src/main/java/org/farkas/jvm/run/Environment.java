package org.farkas.jvm.run;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The surroundings of a child JVM. What a delivered test asserts holds in all of them. */
@NullMarked
public enum Environment {
  SEARCH("UTC", "en", "US", 0),
  EAST("Pacific/Chatham", "en", "GB", 0),
  /** Its clock is ahead in every field, from the year to the millisecond. */
  WEST("Pacific/Honolulu", "de", "DE", Duration.parse("P403DT7H23M31.5S").toMillis()),
  /**
   * The east, with a {@link HashPatch}. It starts slowly, and stored suites need not pass in it.
   */
  HASHED(EAST.timeZone, EAST.language, EAST.country, EAST.clockShiftMillis),
  /** The west, with a {@link HashPatch} that reverses the order of hash tables. */
  REHASHED(WEST.timeZone, WEST.language, WEST.country, WEST.clockShiftMillis);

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

  long clockShiftMillis() {
    return clockShiftMillis;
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
