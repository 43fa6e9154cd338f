package org.farkas.app.coverage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.ChildProcess;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.suite.MarkedSuite;
import org.farkas.model.Decision;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** Runs the tests of an instrumented suite on this machine, one at a time, for their paths. */
@NullMarked
final class HostPaths {
  /** Longer paths are compared up to here. */
  static final int MAX_STEPS = 1 << 22;

  private static final int HEAD_BYTES = 8;
  private static final long COMPILE_MILLIS = 300_000;
  private static final long TEST_MILLIS = 20_000;

  private final Path tests;
  private final SuiteBuild build;
  private final Path scratch;

  /**
   * Prepares the runs.
   *
   * @param tests the absolute folder of the suite
   * @param scratch an empty folder
   */
  HostPaths(Path tests, SuiteBuild build, Path scratch) {
    this.tests = tests;
    this.build = build;
    this.scratch = scratch;
  }

  /** Instruments and builds the suite; empty if it has no sites. */
  Optional<MarkedSuite> build(Reference reference, Set<Decision.Kind> marks) throws IOException {
    SuiteBuild.Part suite = build.parts().getFirst();
    Path expanded = scratch.resolve("suite.i");
    compile(build.flagsOf(suite), List.of("-E", "-dD", suite.source()), expanded);
    Optional<MarkedSuite> marked =
        MarkedSuite.write(
            reference.source(),
            marks,
            tests.resolve(suite.source()),
            Files.readString(expanded, StandardCharsets.ISO_8859_1),
            scratch);
    if (marked.isEmpty()) {
      return marked;
    }
    Path runtime =
        Files.writeString(
            scratch.resolve("farkas_host_trace.c"),
            Resources.text(HostPaths.class, "host_trace.c")
                .replace("@MAX_STEPS@", Integer.toString(MAX_STEPS)));
    List<String> link = new ArrayList<>(List.of("-Wl,--wrap=main", runtime.toString()));
    for (SuiteBuild.Part part : build.parts()) {
      String source = part.equals(suite) ? marked.get().file().toString() : part.source();
      Path object = scratch.resolve(link.size() + ".o");
      compile(build.flagsOf(part), List.of("-iquote", ".", "-c", source), object);
      link.add(object.toString());
    }
    link.addAll(build.libraries());
    compile(build.widthFlags(), link, program());
    return marked;
  }

  private void compile(List<String> flags, List<String> arguments, Path output) throws IOException {
    List<String> command =
        new ArrayList<>(List.of(build.needsClang() ? "clang" : build.hostCompiler(false)));
    command.addAll(flags);
    command.addAll(arguments);
    command.addAll(List.of("-w", "-o", output.toString()));
    ToolRun run =
        ToolRun.run(command, tests, Path.of("/dev/null"), scratch.resolve("log"), COMPILE_MILLIS);
    if (!run.succeeded()) {
      throw new IOException(
          run.output()
              .lines()
              .filter(line -> line.contains("error"))
              .findFirst()
              .orElse(command.getFirst() + " failed"));
    }
  }

  private Path program() {
    return scratch.resolve("program");
  }

  /** The slots of a test's steps. */
  int[] path(int test) throws IOException {
    Path file = scratch.resolve("steps");
    try (RandomAccessFile steps = new RandomAccessFile(file.toFile(), "rw")) {
      steps.setLength(0);
      steps.setLength(HEAD_BYTES + 2L * MAX_STEPS);
      ProcessBuilder builder =
          ChildProcess.builder(
                  List.of(program().toString(), Integer.toString(test), file.toString()))
              .directory(scratch.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD);
      boolean ended = ChildProcess.run(builder, TEST_MILLIS).isPresent();
      ByteBuffer head = read(steps, HEAD_BYTES);
      if (!ended || head.getInt() != 1) {
        throw new IOException("test %d gave no path".formatted(test));
      }
      int count = Math.clamp(head.getInt(), 0, MAX_STEPS);
      return read(steps, 2 * count).asCharBuffer().chars().toArray();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the run was interrupted", e);
    }
  }

  private static ByteBuffer read(RandomAccessFile file, int count) throws IOException {
    byte[] bytes = new byte[count];
    file.readFully(bytes);
    return ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
  }
}
