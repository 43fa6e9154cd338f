package org.farkas.app.coverage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.ChildProcess;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.emit.confine.Confinement;
import org.farkas.frontend.clang.suite.MarkedSuite;
import org.farkas.model.Decision;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the tests of an instrumented suite on this machine, one at a time, for their paths.
 *
 * @param tests the absolute folder of the suite
 * @param part the index of the one that includes the source
 * @param scratch an empty folder
 */
@NullMarked
record HostPaths(Path tests, SuiteBuild build, int part, Path scratch) {
  /** Longer paths are compared up to here. */
  static final int MAX_STEPS = 1 << 22;

  private static final int HEAD_BYTES = 8;
  private static final long COMPILE_MILLIS = 300_000;
  private static final long TEST_MILLIS = 20_000;

  /** Instruments and builds the suite; empty if it has no sites. */
  Optional<MarkedSuite> build(Reference reference, Set<Decision.Kind> marks) throws IOException {
    SuiteBuild.Part suite = build.parts().get(part);
    Path expanded = scratch.resolve("suite.i");
    require(
        run(
            compilerOf(build)
                .command(suite, List.of("-w", "-E", "-dD", "-o", expanded.toString()))));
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
    List<String> link = List.of("-w", "-Wl,--wrap=main", runtime.toString());
    SuiteCompiler compiler = compilerOf(build.withPart(part, marked.get().file()));
    require(compiler.program(List.of("-w", "-iquote", "."), link, program(), this::run));
    return marked;
  }

  private String compiler() {
    return build.needsClang() ? "clang" : build.hostCompiler(false);
  }

  private SuiteCompiler compilerOf(SuiteBuild files) {
    return new SuiteCompiler(
        _ -> List.of(compiler()),
        Optional.empty(),
        files,
        SuiteCompiler.Variant.PLAIN,
        tests,
        scratch);
  }

  private ToolRun run(List<String> command) {
    return ToolRun.run(
        command, tests, Path.of("/dev/null"), scratch.resolve("log"), COMPILE_MILLIS);
  }

  private void require(ToolRun run) throws IOException {
    if (!run.succeeded()) {
      throw new IOException(
          run.output()
              .lines()
              .filter(line -> line.contains("error"))
              .findFirst()
              .orElse(compiler() + " failed"));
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
      builder.environment().put(Confinement.WRITABLE, scratch.toAbsolutePath().toString());
      builder.environment().put("TMPDIR", scratch.toAbsolutePath().toString());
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
