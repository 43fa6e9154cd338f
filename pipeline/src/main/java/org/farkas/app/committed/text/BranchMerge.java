package org.farkas.app.committed.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Merges two versions of a suite by their pieces. Unlike Git, it takes additions at one place. */
@NullMarked
public final class BranchMerge {
  private final SuiteText names;
  private boolean conflict;

  private BranchMerge(SuiteText names) {
    this.names = names;
  }

  /**
   * Empty if both have changed the same test or statement.
   *
   * @param file its ending tells the language
   */
  public static Optional<String> of(String file, String base, String ours, String theirs) {
    List<SuiteText> suites =
        Stream.of(base, ours, theirs)
            .map(it -> new SuiteText(Map.of(file, it.replace("\r\n", "\n"))))
            .toList();
    BranchMerge merge = new BranchMerge(suites.get(1));
    String text =
        merge.merged(
            suites.stream()
                .map(suite -> keyed(suite.pieces(), it -> suite.testOf(it).orElseGet(it::key)))
                .toList());
    return merge.conflict
        ? Optional.empty()
        : Optional.of(ours.contains("\r\n") ? text.replace("\n", "\r\n") : text);
  }

  private static Map<String, Piece> keyed(Stream<Piece> pieces, Function<Piece, String> keyOf) {
    Map<String, Piece> all = new LinkedHashMap<>();
    Map<String, Integer> seen = new HashMap<>();
    pieces.forEach(
        it -> {
          String key = keyOf.apply(it);
          all.put(key + "\0" + seen.merge(key, 1, Integer::sum), it);
        });
    return all;
  }

  /** The versions are the base, ours and theirs. Their additions follow ours. */
  private String merged(List<Map<String, Piece>> versions) {
    List<String> order = new ArrayList<>(versions.get(1).keySet());
    int next = 0;
    for (String key : versions.get(2).keySet()) {
      if (!versions.get(1).containsKey(key)) {
        while (next < order.size() && !versions.get(2).containsKey(order.get(next))) {
          next++;
        }
        order.add(next, key);
      }
      next = Math.max(next, order.indexOf(key) + 1);
    }
    Piece absent = new Piece("");
    return order.stream()
        .map(key -> piece(versions.stream().map(it -> it.getOrDefault(key, absent)).toList()))
        .collect(Collectors.joining());
  }

  private String piece(List<Piece> versions) {
    List<String> texts = versions.stream().map(it -> it.text().strip()).toList();
    Piece ours = versions.get(1);
    if (texts.get(2).equals(texts.get(0)) || texts.get(2).equals(texts.get(1))) {
      return ours.text();
    } else if (texts.get(1).equals(texts.get(0))) {
      return versions.get(2).text();
    } else if (versions.stream()
        .allMatch(it -> (it.listsTests() || it.resetsState()) && it.mentions("}"))) {
      return merged(
          versions.stream()
              .map(
                  it ->
                      keyed(
                          Splitter.rows(it).stream(),
                          row -> names.testOfRow(row).orElseGet(row::stamp)))
              .toList());
    }
    conflict = true;
    return "";
  }
}
