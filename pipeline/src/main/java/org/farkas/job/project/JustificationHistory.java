package org.farkas.job.project;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the code that each justification without a hash was first applied to. An entry stays
 * until the justification is edited, so a mark for review outlasts later runs.
 */
@NullMarked
public final class JustificationHistory {
  public static final String FILE_NAME = "justifications.json";

  private final Map<String, Map<String, String>> before;
  private final Map<String, Map<String, String>> now = new HashMap<>();
  private final Map<List<String>, Integer> occurrences = new HashMap<>();

  /** By the file in which justifications stand, and by their keys, the hashes of their code. */
  record Stored(Map<String, Map<String, String>> hashes) {}

  private JustificationHistory(Map<String, Map<String, String>> before) {
    this.before = before;
  }

  static JustificationHistory in(Path out) {
    return new JustificationHistory(
        RecordJson.read(out.resolve(FILE_NAME), Stored.class).map(Stored::hashes).orElse(Map.of()));
  }

  /**
   * The hash that a justification was written or reviewed for. Call it once for each, in order.
   *
   * @param function in which a comment stands
   * @param hash of its code now; empty if that is unknown
   */
  String reviewed(Justification justification, String function, String hash) {
    String origin = justification.lines().isPresent() ? justification.where().file() : "";
    List<String> parts =
        List.of(
            origin,
            justification.function().orElse(function),
            justification.file().orElse(""),
            justification.text().orElse(""),
            justification.outcome().orElse(""),
            justification.reason().replaceAll("\\s+", " "));
    String key =
        new ContentHash().add(parts).add("" + occurrences.merge(parts, 1, Integer::sum)).toString();
    String reviewed =
        justification
            .reviewed()
            .map(each -> each.toLowerCase(Locale.ROOT))
            .orElseGet(() -> before.getOrDefault(origin, Map.of()).getOrDefault(key, hash));
    Map<String, String> entries = now.computeIfAbsent(origin, _ -> new HashMap<>());
    if (justification.reviewed().isEmpty() && !reviewed.isEmpty()) {
      entries.put(key, reviewed);
    }
    return reviewed;
  }

  /** The entries of files that this run has left out are kept. */
  void store(OutputFolder out, boolean filtered) {
    Map<String, Map<String, String>> all = new HashMap<>(before);
    now.forEach(
        (origin, entries) -> {
          // A run of some functions has not seen the justifications of the others.
          Map<String, String> kept =
              new HashMap<>(filtered ? before.getOrDefault(origin, Map.of()) : Map.of());
          kept.putAll(entries);
          all.put(origin, kept);
        });
    all.values().removeIf(Map::isEmpty);
    if (!all.equals(before)) {
      out.store(OutputFile.text(FILE_NAME, RecordJson.write(new Stored(all)), false));
    }
  }
}
