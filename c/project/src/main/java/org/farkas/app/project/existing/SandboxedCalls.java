package org.farkas.app.project.existing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.instrument.CallMarks;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.model.Decision;
import org.farkas.model.SwitchInfo;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.testcase.recorded.RecordedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * Records the calls of a generated program near the decisions that it does not cover completely.
 */
@NullMarked
public final class SandboxedCalls {
  private static final long TIMEOUT_MILLIS = 20_000;

  private final List<InstrumentedBuild.Unit> units = new ArrayList<>();
  private final BitSet hits = new BitSet();
  private int nextOffset = ProcessRecord.HEAD_BYTES;

  /** The text of a C file that records; empty if it has nothing to record. */
  public Optional<String> instrument(MeasuredSource source, HitMarks marks, BitSet covered) {
    Map<Integer, Integer> frontier = marks.frontier(covered);
    if (frontier.isEmpty() || source.calls().isEmpty()) {
      return Optional.empty();
    }
    CallMarks.Legend legend = source.calls().get().legend();
    int offset = nextOffset;
    nextOffset += marks.sizeBytes();
    units.add(new InstrumentedBuild.Unit(source.model(), marks, offset, Optional.of(legend)));
    covered.stream().forEach(it -> hits.set(offset + it));
    Set<Integer> lines = Set.copyOf(frontier.values());
    Set<String> functions =
        Stream.concat(
                source.model().decisions().stream()
                    .filter(
                        it -> it.kind() != Decision.Kind.ENTRY && lines.contains(it.where().line()))
                    .map(Decision::function),
                source.model().switches().stream()
                    .filter(it -> lines.contains(it.where().line()))
                    .map(SwitchInfo::function))
            .collect(Collectors.toSet());
    StringBuilder flags = new StringBuilder("0".repeat(RecordedCallFile.FLAG_BITS));
    frontier.keySet().forEach(it -> flags.setCharAt(it % flags.length(), '1'));
    return Optional.of(
        marks.instrument(source.text(), source.sites(), source.calls(), false, offset)
            +
"""

void __farkas_focus(struct __farkas_unit *, int, const char *, const char *);
__attribute__((constructor)) static void __farkas_choose(void) {
  __farkas_focus(&__farkas_this_unit, %d, "%s", "%s");
}
"""
                .formatted(
                    legend.entries().size(),
                    legend.entries().stream()
                        .map(it -> functions.contains(it.function().name()) ? "1" : "0")
                        .collect(Collectors.joining()),
                    flags));
  }

  /** The object that the program must be linked with. */
  public static Path runtime(Path scratch) {
    Map<String, String> sources = new TreeMap<>(Map.of("calls.h", CallMarks.header()));
    Stream.of("sandboxed.c", "recorder.c", "snapshot.h", "system.h")
        .forEach(it -> sources.put(it, Resources.text(SandboxedCalls.class, it)));
    return ReplayRuntime.object(
        sources,
        "sandboxed.c",
        ClangTools.unpacked().clang(),
        List.of("-O2", "-w", "-fno-strict-aliasing", "-c"),
        scratch);
  }

  public void run(Path program, RecordedCalls into) throws IOException {
    Path records = program.resolveSibling(RecordedCallFile.NAME);
    ToolRun.run(List.of(program.toString()), records, TIMEOUT_MILLIS);
    DebugLog.log("recorded %d bytes of calls", Files.size(records));
    RecordedCallFile.read(
        records, Set.of(), Map.of("", new ProcessSymbols(program)), hits, units, into);
  }
}
