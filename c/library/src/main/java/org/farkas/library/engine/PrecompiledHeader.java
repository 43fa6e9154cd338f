package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.jspecify.annotations.NullMarked;

/**
 * Some includes that gcc has precompiled. If a later command has flags that do not fit, gcc reads
 * the text instead. Clang would fail then, so it gets no such header.
 */
@NullMarked
public record PrecompiledHeader(Path file) {
  /** Empty without gcc, or if the text does not compile with the flags of a part. */
  public static Optional<PrecompiledHeader> of(
      String includes, SuiteBuild.Part like, SuiteCompiler compiler) throws IOException {
    if (compiler.container().flatMap(BuildToolchain::gcc).isEmpty()) {
      return Optional.empty();
    }
    Path folder = Files.createTempDirectory(compiler.scratch(), "precompiled");
    PrecompiledHeader header =
        new PrecompiledHeader(Files.writeString(folder.resolve("farkas_shared.hpp"), includes));
    ToolRun run = compiler.precompile(like, header.file, header.binary());
    return run.succeeded() ? Optional.of(header) : Optional.empty();
  }

  private Path binary() {
    return Path.of(file + ".gch");
  }

  /** The flags that put it before a file. */
  public List<String> flags() {
    return List.of("-include", file.toString());
  }

  /** The same header under a name in another folder. */
  PrecompiledHeader linkedInto(Path folder) throws IOException {
    PrecompiledHeader link = new PrecompiledHeader(folder.resolve(file.getFileName()));
    Files.createSymbolicLink(link.file, file);
    Files.createSymbolicLink(link.binary(), binary());
    return link;
  }
}
