package org.farkas.jvm.agent.existing;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Replaces the measured classes by their copies with probes, and hooks into test frameworks. */
@NullMarked
public final class MeterAgent implements ClassFileTransformer {
  /** A line for each class, whose number is its slot: the internal name, a tab, the probe count. */
  public static final String INDEX = "classes.txt";

  /** The endings of a class's files, which are named by its slot. */
  public static final String ORIGINAL = ".original", PROBED = ".probed";

  public static final String RECORDS = "records";

  private final File folder;
  private final Map<String, Integer> slots = new HashMap<>();

  private MeterAgent(File folder) {
    this.folder = folder;
  }

  /** Starts the agent with the files in a folder. */
  public static void premain(String folder, Instrumentation instrumentation) throws IOException {
    MeterAgent agent = new MeterAgent(new File(folder));
    List<String> lines = Files.readAllLines(new File(folder, INDEX).toPath());
    int[] counts = new int[lines.size()];
    for (int slot = 0; slot < counts.length; slot++) {
      String[] fields = lines.get(slot).split("\t", -1);
      agent.slots.put(fields[0], slot);
      counts[slot] = Integer.parseInt(fields[1]);
    }
    Recorder.open(new File(folder, RECORDS), counts);
    instrumentation.addTransformer(agent);
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    Integer slot = slots.get(name);
    if (slot == null) {
      return FrameworkHooks.insert(String.valueOf(name), bytes);
    }
    try {
      if (Arrays.equals(bytes, read(slot, ORIGINAL))) {
        Recorder.load(slot);
        return read(slot, PROBED);
      }
      if (redefined == null) {
        Recorder.differs(slot);
      }
    } catch (IOException _) {
      Recorder.differs(slot);
    }
    return null;
  }

  private byte[] read(int slot, String ending) throws IOException {
    return Files.readAllBytes(new File(folder, Integer.toString(slot).concat(ending)).toPath());
  }
}
