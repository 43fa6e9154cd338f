package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.base.SourceSpan;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.clang.driver.ClangTools;
import org.jspecify.annotations.NullMarked;

/** Finds the lines of addresses in a program that has the instrumented library. */
@NullMarked
final class CodePlaces {
  private static final long TIMEOUT_MILLIS = 120_000;

  private CodePlaces() {}

  /** For each address, its line and those of the calls that it is inlined in. */
  static List<List<SourceSpan>> of(Path program, List<Long> addresses) throws IOException {
    if (addresses.isEmpty()) {
      return List.of();
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                ClangTools.unpacked().symbolizer().toString(),
                "--no-debuginfod",
                "--output-style=JSON",
                "--obj=" + program));
    addresses.forEach(it -> command.add("0x" + Long.toHexString(it)));
    return RecordJson.tree(
            ToolRun.run(command, program.resolveSibling("places"), TIMEOUT_MILLIS).output())
        .valueStream()
        .map(
            address ->
                address
                    .path("Symbol")
                    .valueStream()
                    .filter(it -> it.path("Line").asInt() > 0)
                    .map(
                        it ->
                            new SourceSpan(
                                it.path("FileName").asText(), it.path("Line").asInt(), 0))
                    .toList())
        .toList();
  }
}
