package org.farkas.app.project.existing;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.farkas.app.existing.TreeCopy;
import org.farkas.base.GitIgnore;
import org.farkas.base.ProjectFiles;
import org.farkas.testcase.recorded.RecordedCall;
import org.farkas.testcase.recorded.RecordedMemory;
import org.jspecify.annotations.NullMarked;

/**
 * The contents of the files that Git ignores. The project's own tests may read such a file, and
 * pass its data to a function. The recording of that call must not become a test.
 */
@NullMarked
final class IgnoredData {
  /** Shorter runs of bytes match ordinary words by chance. */
  private static final int RUN_BYTES = 12;

  /** Runs of fewer different bytes are padding or rulers. */
  private static final int MIN_DIFFERENT_BYTES = 5;

  private static final long MAX_BYTES = 8 << 20;

  /** Programs, objects and archives hold the literals of the tests, which are not private. */
  private static final Pattern COMPILED = Pattern.compile("\177ELF|!<arch>|BC\300\336");

  private final long[] runs;

  /** The whole texts of the files that are shorter than a run. */
  private final List<String> shortTexts = new ArrayList<>();

  /** Reads the smallest files first, up to a limit. */
  IgnoredData(Path root) {
    LongStream.Builder all = LongStream.builder();
    long leftBytes = MAX_BYTES;
    for (Path file : ignoredBelow(root)) {
      if (file.toFile().length() > leftBytes) {
        break;
      }
      String text = ProjectFiles.text(file, StandardCharsets.ISO_8859_1).strip();
      if (!COMPILED.matcher(text).lookingAt()) {
        leftBytes -= text.length();
        runsOf(text).forEach(all);
        if (text.length() < RUN_BYTES && isVaried(text)) {
          shortTexts.add(text);
        }
      }
    }
    runs = all.build().sorted().toArray();
  }

  private static List<Path> ignoredBelow(Path root) {
    List<Path> files = new ArrayList<>();
    ProjectFiles.walk(
        root,
        it -> it.equals(root) || !(it.endsWith(".git") || TreeCopy.isOutput(it)),
        it -> files.add(root.relativize(it)));
    Set<Path> open = new HashSet<>(GitIgnore.unignored(root, files));
    return files.stream()
        .filter(it -> !open.contains(it))
        .map(root::resolve)
        .filter(Files::isRegularFile)
        .sorted(
            Comparator.<Path>comparingLong(it -> it.toFile().length())
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /** Whether the recorded memory has some of the data. */
  boolean occursIn(RecordedCall call) {
    return (runs.length > 0 || !shortTexts.isEmpty())
        && Stream.concat(
                Stream.of(call.memory()),
                call.results().values().stream()
                    .flatMap(List::stream)
                    .map(RecordedCall.Result::memory))
            .map(RecordedMemory::blocks)
            .flatMap(List::stream)
            .map(block -> new String(block.bytes(), StandardCharsets.ISO_8859_1))
            .anyMatch(
                text ->
                    shortTexts.stream().anyMatch(text::contains)
                        || runsOf(text).anyMatch(it -> Arrays.binarySearch(runs, it) >= 0));
  }

  /** A hash of each run of bytes in a text. */
  private static LongStream runsOf(String text) {
    return IntStream.rangeClosed(0, text.length() - RUN_BYTES)
        .mapToObj(start -> text.substring(start, start + RUN_BYTES))
        .filter(IgnoredData::isVaried)
        .mapToLong(IgnoredData::hash);
  }

  private static boolean isVaried(String text) {
    int different = 0;
    for (int i = 0; i < text.length(); i++) {
      different += text.indexOf(text.charAt(i)) == i ? 1 : 0;
    }
    return different >= MIN_DIFFERENT_BYTES;
  }

  private static long hash(String run) {
    int half = RUN_BYTES / 2;
    return ((long) run.substring(0, half).hashCode() << Integer.SIZE)
        + run.substring(half).hashCode();
  }
}
