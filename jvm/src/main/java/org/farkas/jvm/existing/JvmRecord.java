package org.farkas.jvm.existing;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.farkas.base.DebugLog;
import org.farkas.jvm.agent.existing.Recorder;
import org.jspecify.annotations.NullMarked;

/** The file that the {@link Recorder} of one JVM has written, with the hits given to its tests. */
@NullMarked
final class JvmRecord {
  final List<TestRun> runs = new ArrayList<>();

  /** By name, the failures outside tests, such as that of a class's set-up. */
  final Map<String, String> failures = new TreeMap<>();

  /** The slots of the classes that it has loaded in another version. */
  final BitSet differing = new BitSet();

  long startMillis;
  String command = "";

  /** Whether a known framework ran in it. */
  boolean hasFramework;

  private final List<TestRun> running = new ArrayList<>();
  private final List<TestClass> classes = new ArrayList<>(List.of(new TestClass()));
  private final List<Map.Entry<Hits, List<TestRun>>> overlapping = new ArrayList<>();
  private boolean parallel;

  /** The tests of one class, and the hits before, between and after them. */
  private static final class TestClass {
    final List<TestRun> runs = new ArrayList<>();
    final Hits fixture = new Hits();
    boolean failed;
  }

  JvmRecord(Path file) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      startMillis = in.readLong();
      command = in.readUTF();
      for (int kind = in.read(); kind >= 0; kind = in.read()) {
        event(kind, in);
      }
    } catch (EOFException _) {
      DebugLog.log("the JVM of '%s' ended while it wrote an event", command);
    }
    // If classes run in parallel, any of these hits may belong to a fixture that failed.
    if (!parallel || classes.stream().noneMatch(each -> each.failed)) {
      overlapping.forEach(each -> TestRun.share(each.getKey(), each.getValue()));
      for (TestClass each : classes) {
        each.runs.stream()
            .filter(run -> run.passed() && !each.failed)
            .findFirst()
            .ifPresent(run -> run.hits.add(each.fixture));
      }
    }
  }

  /** All hits of a JVM without a known framework. */
  Hits unnamedHits() {
    return classes.getFirst().fixture;
  }

  private void event(int kind, DataInputStream in) throws IOException {
    int number = in.readInt();
    long millis = in.readLong();
    String name = in.readUTF();
    String reason = in.readUTF();
    hasFramework |= kind != Recorder.HITS && kind != Recorder.DIFFERS;
    switch (kind) {
      case Recorder.STARTED -> {
        parallel |= !running.isEmpty();
        runs.add(new TestRun(name, millis));
        running.add(runs.getLast());
        classes.getLast().runs.add(runs.getLast());
      }
      case Recorder.FAILED -> fail(number, name, reason);
      case Recorder.FINISHED -> {
        runs.get(number).endMillis = OptionalLong.of(millis);
        running.remove(runs.get(number));
      }
      case Recorder.HITS -> add(number, hits(in));
      case Recorder.CLASS_STARTED -> {
        // The set-up of a suite or an outer class stays with the first class inside it.
        if (!classes.getLast().runs.isEmpty() || classes.getLast().failed) {
          classes.add(new TestClass());
        }
      }
      case Recorder.DIFFERS -> differing.set(number);
      default -> throw new IOException("the record of a JVM is damaged");
    }
  }

  private void fail(int number, String name, String reason) {
    if (number != Recorder.NONE) {
      TestRun run = runs.get(number);
      run.problem = run.problem.filter(each -> !each.isEmpty()).or(() -> Optional.of(reason));
      return;
    }
    classes.getLast().failed = true;
    if (!reason.isEmpty()) {
      failures.putIfAbsent(name, reason);
    }
  }

  private void add(int number, Hits hits) {
    if (number != Recorder.NONE) {
      runs.get(number).hits.add(hits);
    } else if (running.isEmpty()) {
      classes.getLast().fixture.add(hits);
    } else if (parallel) {
      overlapping.add(Map.entry(hits, List.copyOf(running)));
    } else {
      running.getFirst().hits.add(hits);
    }
  }

  private static Hits hits(DataInputStream in) throws IOException {
    Hits hits = new Hits();
    for (int slot = in.readInt(); slot != Recorder.NONE; slot = in.readInt()) {
      hits.bySlot().put(slot, BitSet.valueOf(in.readNBytes(in.readInt())));
    }
    return hits;
  }
}
