package org.farkas.library.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.replay.build.NativeBuild;
import org.jspecify.annotations.NullMarked;

/** Compiles versions of the thunks after the same headers, which it precompiles once. */
@NullMarked
final class ThunkCompiler {
  final Path object;

  private final ThunkObject.Headers headers;
  private final List<String> cppFlags;
  private final Path headerFile;
  private final Path precompiled;
  private final Path thunkFile;
  private final Path errorFile;

  /** How long the headers took, once they are precompiled. */
  private long headerMillis;

  ThunkCompiler(ThunkObject.Headers headers, Path scratch) throws IOException {
    this.headers = headers;
    this.cppFlags = LibraryObject.ofCpp(scratch);
    this.headerFile =
        Files.writeString(
            scratch.resolve("headers.hpp"), headers.text(), StandardCharsets.ISO_8859_1);
    this.precompiled = scratch.resolve("headers.pch");
    this.thunkFile = scratch.resolve("thunks.cpp");
    this.errorFile = scratch.resolve("errors");
    this.object = scratch.resolve("thunks.o");
  }

  /** The time in the result includes that of the headers. */
  ObjectCache.Compiled compile(String thunks) throws IOException {
    Files.writeString(thunkFile, thunks, StandardCharsets.ISO_8859_1);
    List<String> command = LibraryObject.command(thunkFile, headers.flags(), cppFlags, object);
    long earlierMillis = headerMillis;
    ObjectCache.Compiled compiled =
        LibraryObject.cached(command, headers.text() + thunks, object, more -> run(command, more));
    return new ObjectCache.Compiled(compiled.run(), earlierMillis + compiled.millis());
  }

  /** The errors of the last compilation, which has failed. */
  List<CompilerError> errors() {
    return CompilerError.read(errorFile);
  }

  private ToolRun run(List<String> command, List<String> more) {
    if (!Files.exists(precompiled)) {
      precompile();
    }
    List<String> flags = new ArrayList<>(more);
    flags.addAll(List.of("-include-pch", precompiled.toString()));
    flags.addAll(CompilerError.storedIn(errorFile));
    return LibraryObject.clang(command, object, NativeBuild.CPP_TIMEOUT_MILLIS).apply(flags);
  }

  private void precompile() {
    List<String> last =
        Stream.concat(
                cppFlags.stream(), Stream.of("-fpch-instantiate-templates", "-x", "c++-header"))
            .toList();
    ObjectCache.Compiled compiled =
        ObjectCache.Compiled.by(
            LibraryObject.clang(
                LibraryObject.command(headerFile, headers.flags(), last, precompiled),
                precompiled,
                NativeBuild.CPP_TIMEOUT_MILLIS),
            List.of());
    LibraryProgram.require(compiled.run(), "its public headers do not compile with sanitizers");
    headerMillis = compiled.millis();
  }
}
