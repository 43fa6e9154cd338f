package org.farkas.app.campaign;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What the user says about a campaign.
 *
 * @param settings Spark's configuration, by key
 */
@NullMarked
public record SparkOptions(String master, Map<String, String> settings) {
  /** Whether the tasks run on this machine, where the tool already is. */
  boolean local() {
    return master.matches("local(\\[.*)?");
  }
}
