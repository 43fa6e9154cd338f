package org.farkas.jvm.agent.existing;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the probes of one JVM, and writes them to a file whenever a test starts or ends. So a crash
 * loses only those of the running tests.
 *
 * <p>The file starts with the JVM's start time and its Java command. Each event then has its kind,
 * a number, the time, a name and a reason. {@link #HITS} is followed by pairs of a slot and its
 * bits, and by {@link #NONE}.
 */
@NullMarked
public final class Recorder implements Runnable {
  /** Events with the number of a test. {@link #FAILED} without a reason means skipped. */
  public static final int STARTED = 1, FAILED = 2, FINISHED = 3, HITS = 4;

  public static final int CLASS_STARTED = 5;

  /** The class in the slot with this number is not the one that has probes. */
  public static final int DIFFERS = 6;

  /** The number for an event that belongs to no test. */
  public static final int NONE = -1;

  private static final int MAX_TEXT_LENGTH = 1_000;
  private static final long START_MILLIS = System.currentTimeMillis();
  private static final Map<Object, RunningTest> RUNNING = new HashMap<>();
  private static final ThreadLocal<@Nullable RunningTest> OWN = new ThreadLocal<>();

  private static File folder = new File("");
  private static int[] counts = {};
  private static boolean[][] shared = {};
  private static @Nullable DataOutputStream out;
  private static int started;

  /** Once two tests overlap, each has its own probes. Until then, their look-up is saved. */
  private static boolean parallel;

  private Recorder() {}

  static void open(File records, int[] probeCounts) {
    folder = records;
    counts = probeCounts;
    shared = new boolean[counts.length][];
    Runtime.getRuntime().addShutdownHook(new Thread(new Recorder(), "farkas-recorder"));
  }

  /** Each method of a measured class calls this first. */
  public static boolean[] probes(int slot) {
    RunningTest test = parallel ? OWN.get() : null;
    if (test == null || test.finished) {
      return shared[slot];
    }
    if (test.probes[slot] == null) {
      test.probes[slot] = new boolean[counts[slot]];
    }
    return test.probes[slot];
  }

  static synchronized void load(int slot) {
    if (shared[slot] == null) {
      shared[slot] = new boolean[counts[slot]];
    }
  }

  static synchronized void differs(int slot) {
    write(DIFFERS, slot, "", "");
  }

  static boolean isInTest() {
    RunningTest test = OWN.get();
    return test != null && !test.finished;
  }

  static synchronized boolean isRunning(Object key) {
    return RUNNING.containsKey(key);
  }

  static synchronized void classStarted() {
    writeHits(NONE, shared);
    write(CLASS_STARTED, NONE, "", "");
  }

  static synchronized void start(Object key, String name) {
    writeHits(NONE, shared);
    parallel |= !RUNNING.isEmpty();
    RunningTest test = new RunningTest(started++, isInTest() ? OWN.get() : null, counts.length);
    RUNNING.put(key, test);
    OWN.set(test);
    write(STARTED, test.number, name, "");
  }

  /** The name counts if the key is of no running test, as for the set-up of a class. */
  static synchronized void fail(Object key, String name, String reason) {
    RunningTest test = RUNNING.get(key);
    write(FAILED, test == null ? NONE : test.number, name, reason);
  }

  static synchronized void finish(Object key) {
    RunningTest test = RUNNING.remove(key);
    if (test != null) {
      test.finished = true;
      writeHits(NONE, shared);
      writeHits(test.number, test.probes);
      write(FINISHED, test.number, "", "");
      if (test.equals(OWN.get())) {
        OWN.set(test.outer);
      }
    }
  }

  /** The shutdown hook. */
  @Override
  public void run() {
    synchronized (Recorder.class) {
      writeHits(NONE, shared);
    }
  }

  private static void writeHits(int number, boolean[][] probes) {
    try {
      DataOutputStream event = null;
      for (int slot = 0; slot < probes.length; slot++) {
        byte[] bits = probes[slot] == null ? null : take(probes[slot]);
        if (bits != null) {
          event = event == null ? begin(HITS, number, "", "") : event;
          event.writeInt(slot);
          event.writeInt(bits.length);
          event.write(bits);
        }
      }
      if (event != null) {
        event.writeInt(NONE);
        event.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Clears the probes, and returns those that were set; null if none was. */
  private static byte @Nullable [] take(boolean[] probes) {
    BitSet hit = null;
    for (int i = 0; i < probes.length; i++) {
      if (probes[i]) {
        probes[i] = false;
        hit = hit == null ? new BitSet() : hit;
        hit.set(i);
      }
    }
    return hit == null ? null : hit.toByteArray();
  }

  private static void write(int kind, int number, String name, String reason) {
    try {
      begin(kind, number, name, reason).flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A JVM without events, such as that of the build tool, leaves no file. */
  private static DataOutputStream begin(int kind, int number, String name, String reason)
      throws IOException {
    if (out == null) {
      File file = File.createTempFile("jvm", "", folder);
      out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(file)));
      out.writeLong(START_MILLIS);
      out.writeUTF(cut(System.getProperty("sun.java.command", "")));
    }
    out.writeByte(kind);
    out.writeInt(number);
    out.writeLong(System.currentTimeMillis());
    out.writeUTF(cut(name));
    out.writeUTF(cut(reason));
    return out;
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
  }
}
