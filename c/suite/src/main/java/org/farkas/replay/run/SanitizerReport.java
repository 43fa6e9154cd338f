package org.farkas.replay.run;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.replay.build.NativeProgram;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.SanitizedRun;
import org.jspecify.annotations.NullMarked;

/** Reads {@code farkas_report} of {@code sanitizer.h}. */
@NullMarked
final class SanitizerReport {
  private static final int FRAMES = 32;
  private static final int TEXT_BYTES = 160;

  private final long problem;
  private final long address;
  private final boolean readsEnvironment;
  private final List<Long> frames = new ArrayList<>();
  private final String text;

  SanitizerReport(MessageReader answer) {
    problem = answer.number();
    address = answer.number();
    readsEnvironment = answer.number() != 0;
    for (int i = 0; i < FRAMES; i++) {
      frames.add(answer.number());
    }
    frames.removeIf(each -> each == 0);
    text = new String(answer.block(TEXT_BYTES), StandardCharsets.UTF_8).replace("\0", "");
  }

  /** Adds the report to the rest of the answer. */
  SanitizedRun with(NativeRun run, NativeProgram program, String function, RunAddresses addresses) {
    SanitizedRun.Kind[] kinds = SanitizedRun.Kind.values();
    if (problem < 1 || problem > kinds.length) {
      return new SanitizedRun(run, Optional.empty(), readsEnvironment);
    }
    SanitizedRun.Kind kind = kinds[(int) problem - 1];
    SourceSpan where =
        SourceLines.of(program)
            .innermost(frames)
            .or(() -> program.source().function(function).map(FunctionInfo::where))
            .orElse(SourceSpan.UNKNOWN);
    Optional<InputObject> input =
        addresses.objects().stream()
            .filter(each -> kind == SanitizedRun.Kind.BEYOND_INPUT && each.variable().isEmpty())
            .min(Comparator.comparingLong(each -> distance(addresses.address(each), each)));
    boolean before = input.filter(each -> address < addresses.address(each)).isPresent();
    return new SanitizedRun(
        run,
        Optional.of(new SanitizedRun.Problem(kind, where, text, input, before)),
        readsEnvironment);
  }

  private long distance(long start, InputObject object) {
    return address < start ? start - address : address - start - object.sizeBytes();
  }
}
