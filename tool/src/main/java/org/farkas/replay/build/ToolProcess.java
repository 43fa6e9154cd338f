package org.farkas.replay.build;

import java.nio.file.Path;
import java.util.List;
import org.farkas.base.FullDisk;
import org.farkas.base.ToolRun;

/** A {@link ToolRun} of a C tool. */
public record ToolProcess(int exitCode, String output) {
  static final String MAKE_ROOM = FullDisk.SCRATCH_ADVICE;

  private ToolProcess(ToolRun run) {
    this(run.exitCode(), run.output());
  }

  public boolean succeeded() {
    return exitCode == 0;
  }

  public static ToolProcess run(List<String> command, Path log, long timeoutMillis) {
    return new ToolProcess(ToolRun.run(command, log, timeoutMillis));
  }

  public static ToolProcess run(
      List<String> command, Path folder, Path input, Path log, long timeoutMillis) {
    return new ToolProcess(ToolRun.run(command, folder, input, log, timeoutMillis));
  }

  public static ToolProcess runQuietly(Path program, Path folder, Path log, long timeoutMillis) {
    return new ToolProcess(ToolRun.runQuietly(program, folder, log, timeoutMillis));
  }
}
