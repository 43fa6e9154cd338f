package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.base.ToolRun;
import org.farkas.exec.semantics.UndefinedKind;
import org.jspecify.annotations.NullMarked;

/**
 * A fault that {@code meter.c} has reported.
 *
 * @param afterCallback whether a callback or stub has returned a number before it
 * @param frames the places of the library, the innermost first
 * @param passed present if the run has gone on after it
 */
@NullMarked
public record FaultRun(
    UndefinedKind kind,
    boolean afterCallback,
    List<SourceSpan> frames,
    Optional<PassedFault> passed) {
  private static final long TIMEOUT_MILLIS = 120_000;
  private static final Pattern START = Pattern.compile("finding \\d+ - (\\w+)");
  private static final Pattern FAULT = Pattern.compile("@fault (\\w+) ([01]) (.+)");

  /** By their names in {@code faults.h}. */
  private static final Map<String, UndefinedKind> KINDS =
      Map.of(
          "OUT_OF_BOUNDS",
          UndefinedKind.OUT_OF_BOUNDS,
          "NULL_POINTER",
          UndefinedKind.NULL_DEREFERENCE,
          "DIVISION",
          UndefinedKind.DIVISION_BY_ZERO,
          "OVERFLOW",
          UndefinedKind.SIGNED_OVERFLOW,
          "SHIFT",
          UndefinedKind.SHIFT_AMOUNT,
          "USE_AFTER_FREE",
          UndefinedKind.USE_AFTER_FREE,
          "INVALID_FREE",
          UndefinedKind.INVALID_FREE);

  /**
   * Runs a program that shows findings. Returns, by the names of its functions, the fault that has
   * ended each, or else those that it has passed.
   */
  public static SequencedMap<String, List<FaultRun>> of(Path program) throws IOException {
    ToolRun run =
        ToolRun.run(List.of(program.toString()), program.resolveSibling("log"), TIMEOUT_MILLIS);
    SequencedMap<String, List<FaultRun>> all = new LinkedHashMap<>();
    List<FaultRun> current = new ArrayList<>();
    for (String line : run.output().lines().toList()) {
      Matcher start = START.matcher(line);
      Matcher fault = FAULT.matcher(line);
      if (start.matches()) {
        current = new ArrayList<>();
        all.put(start.group(1), current);
      } else if (fault.matches()) {
        current.clear();
        UndefinedKind kind = KINDS.get(fault.group(1));
        if (kind != null) {
          List<Long> frames =
              Stream.of(fault.group(3).split(" ", -1))
                  .map(it -> Long.parseUnsignedLong(it.substring("0x".length()), 16))
                  .toList();
          current.add(
              new FaultRun(
                  kind,
                  fault.group(2).equals("1"),
                  CodePlaces.of(program, frames).stream().flatMap(List::stream).toList(),
                  Optional.empty()));
        }
      } else {
        PassedFault.of(line).map(FaultRun::of).ifPresent(current::add);
      }
    }
    return all;
  }

  private static FaultRun of(PassedFault passed) {
    FaultSite site = passed.site();
    return new FaultRun(
        site.fault().kind(),
        false,
        List.of(new SourceSpan(site.file(), site.line(), 0)),
        Optional.of(passed));
  }
}
