package org.farkas.app.project.existing;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.instrument.CallMarks;
import org.farkas.replay.run.SymbolTable;
import org.farkas.testcase.recorded.RecordedCall;
import org.farkas.testcase.recorded.RecordedCalls;
import org.farkas.testcase.recorded.RecordedMemory;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the file that {@code recorder.c} writes. Of the calls of passing tests, it keeps a few
 * small ones for each decision and switch that the tests do not cover completely.
 */
@NullMarked
final class RecordedCallFile {
  static final String NAME = "calls";

  private static final int CALLS_PER_FLAG = 2;
  private static final int MAX_CALLS_PER_FUNCTION = 64;
  private static final long MAX_KEPT_BYTES = 96 << 20;

  /** The sizes of the structures in {@code recorder.c} and {@code snapshot.h}. */
  private static final int ID_BYTES = 48;

  static final int FLAG_BITS = 2048;
  private static final int HEAD_BYTES = 16 + ID_BYTES + FLAG_BITS / Byte.SIZE;

  /** The record of a call, which is not parsed yet. */
  private record Raw(ByteBuffer bytes, ProcessSymbols symbols) {
    int pointerBytes() {
      return bytes.getInt(4);
    }

    BitSet flags() {
      return BitSet.valueOf(bytes.slice(16 + ID_BYTES, FLAG_BITS / Byte.SIZE));
    }
  }

  private record Snapshot(int site, List<Long> roots, RecordedMemory memory) {}

  /** By the offset of a unit, and the number of a function in it. */
  private final Map<Integer, SortedMap<Integer, List<Raw>>> calls = new HashMap<>();

  private long keptBytes;

  private RecordedCallFile() {}

  /** Adds the calls from the records in a folder. A damaged file gives fewer calls. */
  static void read(
      Path folder, TestResults results, List<InstrumentedBuild.Unit> units, RecordedCalls into)
      throws IOException {
    if (!Files.exists(folder.resolve(NAME))) {
      return;
    }
    BitSet hits = new BitSet();
    Set<String> passed = new HashSet<>();
    for (ProcessRecord each : results.passed.values().stream().flatMap(List::stream).toList()) {
      each.addHitsTo(hits);
      passed.add(each.process().id());
    }
    read(folder.resolve(NAME), passed, new HashMap<>(), hits, units, into);
  }

  /** The same from one file. The symbols of some processes may be known already. */
  static void read(
      Path path,
      Set<String> passed,
      Map<String, ProcessSymbols> processes,
      BitSet hits,
      List<InstrumentedBuild.Unit> units,
      RecordedCalls into)
      throws IOException {
    RecordedCallFile file = new RecordedCallFile();
    try (FileChannel channel = FileChannel.open(path);
        Arena arena = Arena.ofConfined()) {
      long size = Math.min(channel.size(), Integer.MAX_VALUE);
      file.index(
          channel.map(FileChannel.MapMode.READ_ONLY, 0, size, arena).asByteBuffer(),
          passed,
          processes);
      for (InstrumentedBuild.Unit unit : units) {
        int start = unit.offsetBytes();
        file.choose(unit, hits.get(start, start + unit.marks().sizeBytes()), into);
      }
    } catch (RuntimeException e) {
      DebugLog.failure("cannot read the recorded calls", e); // a test may overwrite the recorder
    }
  }

  private void index(ByteBuffer file, Set<String> passed, Map<String, ProcessSymbols> processes) {
    Map<String, Optional<SymbolTable>> tables = new HashMap<>();

    for (file.order(ByteOrder.LITTLE_ENDIAN); file.remaining() >= HEAD_BYTES; ) {
      int size = file.getInt(file.position());
      if (size < HEAD_BYTES || size > file.remaining()) {
        return;
      }
      ByteBuffer record = file.slice(file.position(), size).order(ByteOrder.LITTLE_ENDIAN);
      file.position(file.position() + size);
      String process = text(record, 16, ID_BYTES).replaceFirst("(?s)\0.*", "");
      int unit = record.getInt(8);
      if (unit == 0 && passed.contains(process)) {
        processes.put(
            process, new ProcessSymbols(text(record, HEAD_BYTES, size - HEAD_BYTES), tables));
      } else if (processes.containsKey(process)) {
        calls
            .computeIfAbsent(unit, _ -> new TreeMap<>())
            .computeIfAbsent(record.getInt(12), _ -> new ArrayList<>())
            .add(new Raw(record, processes.get(process)));
      }
    }
  }

  private static String text(ByteBuffer record, int start, int size) {
    return StandardCharsets.UTF_8.decode(record.slice(start, size)).toString();
  }

  private void choose(InstrumentedBuild.Unit unit, BitSet hits, RecordedCalls into) {
    if (unit.calls().isEmpty()) {
      return;
    }
    CallMarks.Legend legend = unit.calls().get();
    Map<Integer, Set<Integer>> frontier = new HashMap<>();
    unit.marks()
        .frontier(hits)
        .forEach(
            (slot, line) ->
                frontier.computeIfAbsent(slot % FLAG_BITS, _ -> new HashSet<>()).add(line));
    calls
        .getOrDefault(unit.offsetBytes(), new TreeMap<>())
        .forEach(
            (number, all) -> {
              CallMarks.Entry entry = legend.entries().get(number);
              choose(all, frontier)
                  .forEach(
                      (raw, lines) -> into.add(entry.function(), parse(raw, lines, entry, legend)));
            });
  }

  /** The chosen calls with their lines. A call that sets fewer flags does less, and comes first. */
  private Map<Raw, Set<Integer>> choose(List<Raw> all, Map<Integer, Set<Integer>> frontier) {
    all.sort(
        Comparator.<Raw>comparingInt(each -> each.flags().cardinality())
            .thenComparingInt(each -> each.bytes().capacity()));
    Map<Raw, Set<Integer>> chosen = new LinkedHashMap<>();
    int[] counts = new int[FLAG_BITS];
    for (int most = 1; most <= CALLS_PER_FLAG; most++) {
      int limit = most;
      for (Raw raw : all) {
        int[] flags = raw.flags().stream().filter(frontier::containsKey).toArray();
        if (chosen.size() < MAX_CALLS_PER_FUNCTION
            && keptBytes < MAX_KEPT_BYTES
            && IntStream.of(flags).anyMatch(flag -> counts[flag] < limit)
            && !chosen.containsKey(raw)) {
          Set<Integer> lines = new HashSet<>();
          for (int flag : flags) {
            counts[flag]++;
            lines.addAll(frontier.getOrDefault(flag, Set.of()));
          }
          chosen.put(raw, lines);
          keptBytes += raw.bytes().capacity();
        }
      }
    }
    return chosen;
  }

  private static RecordedCall parse(
      Raw raw, Set<Integer> lines, CallMarks.Entry entry, CallMarks.Legend legend) {
    ByteBuffer in = raw.bytes().duplicate().order(ByteOrder.LITTLE_ENDIAN).position(HEAD_BYTES);
    Snapshot inputs = snapshot(in, raw);
    Map<String, Long> variables = new HashMap<>();
    for (int i = 0; i < entry.variables().size(); i++) {
      variables.put(entry.variables().get(i), inputs.roots().get(entry.arguments() + i));
    }
    Map<String, List<RecordedCall.Result>> results = new HashMap<>();
    while (in.hasRemaining()) {
      Snapshot after = snapshot(in, raw);
      CallMarks.Callee callee = legend.callees().get(after.site());
      Map<Integer, Long> outputs = new HashMap<>();
      for (int i = 0; i < callee.outputs().size(); i++) {
        outputs.put(callee.outputs().get(i), after.memory().pointerAt(after.roots().get(i + 1)));
      }
      results
          .computeIfAbsent(callee.stub(), _ -> new ArrayList<>())
          .add(new RecordedCall.Result(after.memory(), after.roots().getFirst(), outputs));
    }
    return new RecordedCall(
        inputs.memory(), inputs.roots().subList(0, entry.arguments()), variables, results, lines);
  }

  /** The roots are the first of the addresses. */
  private static Snapshot snapshot(ByteBuffer in, Raw raw) {
    int start = in.position();
    int site = in.getInt();
    int end = start + in.getInt();
    List<Long> addresses = new ArrayList<>();
    List<RecordedMemory.Block> blocks = new ArrayList<>();
    Map<Long, RecordedMemory.Symbol> symbols = new HashMap<>();
    while (in.position() < end) {
      long address = in.getLong();
      int lead = in.getInt();
      int size = lead + in.getInt();
      int data = in.position() + 2 * Integer.BYTES;
      byte[] bytes = new byte[size];
      in.get(data, bytes).position(data + Math.ceilDiv(size, Long.BYTES) * Long.BYTES);
      addresses.add(address);
      blocks.add(new RecordedMemory.Block(address - lead, bytes));
      for (int at = data + lead; at + raw.pointerBytes() <= data + size; at += raw.pointerBytes()) {
        long word =
            raw.pointerBytes() == Long.BYTES
                ? in.getLong(at)
                : Integer.toUnsignedLong(in.getInt(at));
        raw.symbols().at(word).ifPresent(symbol -> symbols.put(word, symbol));
      }
    }
    return new Snapshot(site, addresses, new RecordedMemory(blocks, raw.pointerBytes(), symbols));
  }
}
