package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.farkas.base.SourceSpan;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.frontend.clang.driver.ClangTools;
import org.jspecify.annotations.NullMarked;

/**
 * A fault that {@code meter.c} has reported.
 *
 * @param afterCallback whether a callback or stub has returned a number before it
 * @param frames the places of the library, the innermost first
 */
@NullMarked
public record FaultRun(UndefinedKind kind, boolean afterCallback, List<SourceSpan> frames) {
  private static final long TIMEOUT_MILLIS = 120_000;
  private static final Pattern LINE =
      Pattern.compile(
          "(?m)^finding \\d+ - (\\w+)$(?:\\R(?!finding |@fault ).*)*+\\R@fault (\\w+) ([01])"
              + " (.+)$");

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

  /** Runs a program that shows findings. Returns the faults by the names of its functions. */
  public static SequencedMap<String, FaultRun> of(Path program) throws IOException {
    Path log = program.resolveSibling("log");
    SequencedMap<String, FaultRun> all = new LinkedHashMap<>();
    for (MatchResult each :
        LINE.matcher(ToolRun.run(List.of(program.toString()), log, TIMEOUT_MILLIS).output())
            .results()
            .toList()) {
      UndefinedKind kind = KINDS.get(each.group(2));
      if (kind != null) {
        List<String> command =
            new ArrayList<>(
                List.of(
                    ClangTools.unpacked().symbolizer().toString(),
                    "--no-debuginfod",
                    "--output-style=JSON",
                    "--obj=" + program));
        command.addAll(List.of(each.group(4).split(" ", -1)));
        all.put(
            each.group(1),
            new FaultRun(
                kind,
                each.group(3).equals("1"),
                RecordJson.tree(ToolRun.run(command, log, TIMEOUT_MILLIS).output())
                    .valueStream()
                    .flatMap(it -> it.path("Symbol").valueStream())
                    .filter(it -> it.path("Line").asInt() > 0)
                    .map(
                        it ->
                            new SourceSpan(
                                it.path("FileName").asText(), it.path("Line").asInt(), 0))
                    .toList()));
      }
    }
    return all;
  }
}
