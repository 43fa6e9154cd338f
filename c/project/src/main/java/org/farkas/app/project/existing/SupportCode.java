package org.farkas.app.project.existing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.base.Resources;
import org.farkas.frontend.clang.instrument.CallMarks;
import org.jspecify.annotations.NullMarked;

/** Compiles the C code that a measured build needs: the wrapper and the run time. */
@NullMarked
final class SupportCode {
  private static final List<String> FILES =
      List.of("wrapper.c", "runtime.c", "recorder.c", "snapshot.h", "system.h");

  private final Path folder;
  private final Path records;
  private final Recording recording;
  private final Map<List<String>, Path> runtimes = new HashMap<>();

  /** Whether the run time records calls, and what limits its work. */
  enum Recording {
    OFF,
    /** It takes about as long as the tests themselves, at most. */
    TIMED,
    /** Only counts limit it, so that each run records the same calls. */
    COUNTED
  }

  /** Prepares it for processes that write into the folder {@code records}. */
  SupportCode(Path folder, Path records, Recording recording) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.records = records;
    this.recording = recording;
    Files.writeString(folder.resolve("calls.h"), CallMarks.header());
    for (String name : FILES) {
      Files.writeString(folder.resolve(name), Resources.text(SupportCode.class, name));
    }
  }

  boolean recordsCalls() {
    return recording != Recording.OFF;
  }

  Path wrapper(Path socket) {
    return SupportProgram.compile(
        folder, "wrapper.c", List.of(SupportProgram.define("SOCKET_PATH", socket)), "wrapper");
  }

  /** The object that a call links into its program or library. */
  synchronized Path runtime(CompilerCall call) {
    List<String> variant = new ArrayList<>();
    if (call.has("-m32")) {
      variant.add("-m32");
    }
    if (!call.has("-?-shared|-nostdlib|-nodefaultlibs")) {
      variant.add("-DPROGRAM");
    }
    List<String> flags = new ArrayList<>(variant);
    flags.addAll(List.of("-c", "-fPIC", "-ffreestanding", "-fno-stack-protector"));
    flags.addAll(
        switch (recording) {
          case OFF -> List.of();
          case TIMED -> List.of("-DRECORD_CALLS");
          case COUNTED -> List.of("-DRECORD_CALLS", "-DCOUNTED_WORK");
        });
    flags.add(SupportProgram.define("FOLDER", records));
    flags.add(SupportProgram.define("FARKAS_PROCESS", ProcessHandle.current().pid()));
    String name = "runtime" + runtimes.size() + ".o";
    return runtimes.computeIfAbsent(
        variant, _ -> SupportProgram.compile(folder, "runtime.c", flags, name));
  }
}
