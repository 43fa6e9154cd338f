package org.farkas.emit.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * A source file to be written.
 *
 * @param kind what it is for
 * @param name without a folder
 * @param leftOut the tests that the file only mentions, since they can't be written or did not end
 * @param standsAlone whether all its tests are left out, so that it needs none of the program's
 *     files
 * @param parts the text of each of its {@link SuiteParts}, by name
 */
public record EmittedFile(
    Kind kind,
    String name,
    String content,
    List<LeftOut> leftOut,
    boolean standsAlone,
    Map<String, String> parts) {
  /** What a file is for. */
  public enum Kind {
    /** The C file of a suite: it holds the tests. */
    TESTS,
    /** Belongs to a suite's C file, which is no program without it. */
    BESIDE,
    /** A program that shows findings. */
    FINDINGS
  }

  public EmittedFile {
    leftOut = List.copyOf(leftOut);
    parts = Map.copyOf(parts);
  }

  /** A file that needs the program. */
  public EmittedFile(Kind kind, String name, String content, List<LeftOut> leftOut) {
    this(kind, name, content, leftOut, false, Map.of());
  }

  /** The parts that hold some lines, each with the message of its first such line. */
  public Map<String, String> partsAt(SortedMap<Integer, String> messagesByLine) {
    Map<String, String> found = new HashMap<>();
    parts.forEach(
        (part, text) -> {
          int start = content.indexOf(text);
          if (start >= 0) {
            int first = (int) content.substring(0, start).lines().count() + 1;
            messagesByLine.subMap(first, first + (int) text.lines().count()).values().stream()
                .findFirst()
                .ifPresent(message -> found.put(part, message));
          }
        });
    return found;
  }

  /** A file that belongs to a suite's C file. */
  public static EmittedFile beside(String name, String content) {
    return new EmittedFile(Kind.BESIDE, name, content, List.of());
  }

  /**
   * A test without text.
   *
   * @param id as in the request
   * @param reason for a reader
   */
  public record LeftOut(String id, String title, String reason) {}

  /** Those of the requested tests that the file has, in their order. */
  public List<EmissionTest> written(List<EmissionTest> requested) {
    return requested.stream()
        .filter(test -> leftOut.stream().noneMatch(each -> each.id().equals(test.id())))
        .toList();
  }
}
