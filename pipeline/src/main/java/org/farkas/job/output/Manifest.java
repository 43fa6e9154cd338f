package org.farkas.job.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;

/**
 * Which files of a folder Farkas wrote, with the hashes that they may have. A file has two while a
 * run that replaces it is under way, so that a run that dies between two writes leaves nothing that
 * looks edited.
 *
 * @param unit what the folder is for: source file and function
 * @param hashes by path relative to the folder
 */
public record Manifest(String unit, SortedMap<String, SortedSet<String>> hashes) {
  public static final String FILE_NAME = ".farkas-manifest.json";

  /** Marks the output of a project run also in a fresh clone, which has no manifest. */
  public static final String OPTIONS_FILE = "scenarios/farkas-options.json";

  /** The unit of a project's manifest, which also lists files that Farkas only expects. */
  static final String PROJECT = "project";

  static final Manifest EMPTY = new Manifest("", new TreeMap<>());

  public Manifest {
    SortedMap<String, SortedSet<String>> copy = new TreeMap<>();
    hashes.forEach((path, each) -> copy.put(path, new TreeSet<>(each)));
    hashes = Collections.unmodifiableSortedMap(copy);
  }

  boolean wrote(String path, byte[] content) {
    // Git may check a file out with other line ends.
    byte[] plain =
        new String(content, StandardCharsets.ISO_8859_1)
            .replace("\r\n", "\n")
            .getBytes(StandardCharsets.ISO_8859_1);
    return Stream.of(content, plain)
        .map(ContentHash::ofBytes)
        .anyMatch(hashes.getOrDefault(path, Collections.emptySortedSet())::contains);
  }

  /** Whether it is the manifest of one function or class, and lists this path. */
  boolean listsForUnit(String path) {
    return !unit.equals(PROJECT) && hashes.containsKey(path);
  }

  Manifest with(Manifest other) {
    SortedMap<String, SortedSet<String>> copy = new TreeMap<>();
    hashes.forEach((path, each) -> copy.put(path, new TreeSet<>(each)));
    other.hashes.forEach(
        (path, each) -> copy.computeIfAbsent(path, _ -> new TreeSet<>()).addAll(each));
    return new Manifest(other.unit, copy);
  }

  /** The manifest for these files alone. */
  static Manifest of(String unit, Map<String, byte[]> files) {
    SortedMap<String, SortedSet<String>> hashes = new TreeMap<>();
    files.forEach(
        (path, content) -> hashes.put(path, new TreeSet<>(Set.of(ContentHash.ofBytes(content)))));
    return new Manifest(unit, hashes);
  }

  Set<String> paths() {
    return hashes.keySet();
  }

  String write() {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("unit", unit);
    ObjectNode files = root.putObject("files");
    hashes.forEach(
        (path, each) -> {
          ArrayNode array = files.putArray(path);
          each.forEach(array::add);
        });
    return root.toPrettyString() + "\n";
  }

  /** Reads a manifest; what can't be read counts as empty, so that nothing is overwritten. */
  static Manifest read(String text) {
    try {
      JsonNode root = new ObjectMapper().readTree(text);
      SortedMap<String, SortedSet<String>> hashes = new TreeMap<>();
      for (var entry : root.path("files").properties()) {
        SortedSet<String> each = new TreeSet<>();
        entry.getValue().forEach(hash -> each.add(hash.asText()));
        hashes.put(entry.getKey(), each);
      }
      return new Manifest(root.path("unit").asText(), hashes);
    } catch (JsonProcessingException _) {
      return EMPTY;
    }
  }
}
