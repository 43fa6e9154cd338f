package org.farkas.app.project.module;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.app.c.ClangEngine;
import org.farkas.emit.values.PointeeChecks;
import org.farkas.exec.observe.Observation;
import org.farkas.source.Language;
import org.farkas.source.PreparedEntry;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * What a C test frees, and what the allocated blocks hold afterwards. Suites assert both, but a
 * native run reports neither, so a later run compares these lines. Not thread-safe.
 */
@NullMarked
final class StoredHeap {
  private static final long MAX_INSTRUCTIONS = 1_000_000;
  private static final int MAX_BLOCKS = 16;
  private static final int MAX_BYTES = 200;
  private static final String FREES = "frees ";

  private final ClangEngine engine;

  StoredHeap(ClangEngine engine) {
    this.engine = engine;
  }

  /** The key of a test's lines among the stored calls; no test has such a name. */
  static String key(String test) {
    return test + " heap";
  }

  /** Empty if there is nothing to compare. No suite looks into an opaque handle. */
  List<String> lines(InputVector inputs) {
    if (engine.source().language() != Language.C
        || PreparedEntry.named(inputs.layout().function())
            .filter(each -> !each.automatic())
            .isPresent()) {
      return List.of();
    }
    return engine
        .observe(inputs, MAX_INSTRUCTIONS)
        .end()
        .map(end -> lines(inputs, end))
        .orElse(List.of());
  }

  private List<String> lines(InputVector inputs, Observation.End end) {
    List<String> lines = new ArrayList<>();
    end.freed().stream().sorted().forEach(id -> lines.add(FREES + inputs.object(id).name()));
    new TreeMap<>(end.objects())
        .tailMap(inputs.objectCount()).values().stream()
            .filter(
                each ->
                    !PointeeChecks.namesSource(
                        each.value().bytes(), engine.source().file().toString()))
            .limit(MAX_BLOCKS)
            .forEach(each -> lines.add(text(each)));
    return lines;
  }

  /** Two characters for each byte. */
  private static String text(Contents block) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < Math.min(block.value().sizeBytes(), MAX_BYTES); i++) {
      PointerTarget pointer = block.value().pointers().get((long) i);
      if (pointer != null && !(pointer instanceof PointerTarget.Null)) {
        text.append("->");
      } else {
        text.append(
            block.knownBytes(i) == 0 ? "??" : HexFormat.of().toHexDigits(block.value().byteAt(i)));
      }
    }
    return text.toString();
  }

  /** The first difference from stored lines, in words. */
  Optional<String> difference(List<String> before, InputVector inputs) {
    List<String> now = lines(inputs);
    int first = Arrays.mismatch(before.toArray(), now.toArray());
    if (first < 0) {
      return Optional.empty();
    }
    String old = first < before.size() ? before.get(first) : "";
    String current = first < now.size() ? now.get(first) : "";
    if (old.startsWith(FREES) || current.startsWith(FREES)) {
      return Optional.of(old.startsWith(FREES) ? "it no longer " + old : "it now " + current);
    }
    int at = Arrays.mismatch(old.toCharArray(), current.toCharArray()) / 2 * 2;
    return Optional.of(
        at < Math.min(old.length(), current.length())
            ? "byte %d of an allocated block is %s, expected %s (in hexadecimal)"
                .formatted(at / 2, current.substring(at, at + 2), old.substring(at, at + 2))
            : "it leaves other allocated blocks");
  }
}
